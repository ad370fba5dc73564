-- Reads entries, unless another reader has taken over the stream for this group.
--
-- KEYS[1]  the stream
-- ARGV[1]  the group
-- ARGV[2]  the reader
-- ARGV[3]  the largest number of entries
-- ARGV[4]  ">" for new entries, or the id after which to read unacknowledged ones again
--
-- Returns 1 if entries were trimmed before the group read or acknowledged them, otherwise 0, and the entries.

-- The last entry that the group has read.
local function position()
  local groups = redis.pcall('XINFO', 'GROUPS', KEYS[1])
  for _, group in ipairs(groups) do
    if field(group, 'name') == ARGV[1] then
      return field(group, 'last-delivered-id')
    end
  end
end

-- Whether entries between the group's position and its next entry were trimmed. That entry names the one before it. If
-- the group has not read that one, it was trimmed or deleted.
local function is_behind_gap(entry, read_to)
  local previous = field(entry[2], 'outbox-previous')
  -- A group that has read nothing starts at the oldest entry.
  return previous and read_to ~= '0-0' and is_after(previous, read_to) and was_trimmed(previous)
end

local consumers = redis.pcall('XINFO', 'CONSUMERS', KEYS[1], ARGV[1])
if consumers.err then
  if is_missing(consumers) then
    return redis.error_reply('NOGROUP the stream is missing')
  end
  return consumers
end
local idle
for _, consumer in ipairs(consumers) do
  if field(consumer, 'name') == ARGV[2] then
    idle = field(consumer, 'idle')
  end
end
if not idle then
  return redis.error_reply('FENCED another reader took over')
end

local read_to = ARGV[4] == '>' and position()
local read = redis.pcall(
  'XREADGROUP', 'GROUP', ARGV[1], ARGV[2], 'COUNT', ARGV[3], 'STREAMS', KEYS[1], ARGV[4])
if not read then
  -- The idle time shows other databases that the reader is active. Before Redis 7.2, a request for new entries only
  -- resets it if there are some.
  if idle > 1000 then
    redis.pcall('XREADGROUP', 'GROUP', ARGV[1], ARGV[2], 'COUNT', '1', 'STREAMS', KEYS[1], '18446744073709551615-0')
  end
  return {0, {}}
end
if read.err then
  return read
end
local entries = read[1][2]
local is_gap = read_to and is_behind_gap(entries[1], read_to)
for _, entry in ipairs(entries) do
  is_gap = is_gap or not entry[2] and was_trimmed(entry[1])
end
return {is_gap and 1 or 0, entries}
