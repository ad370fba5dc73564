-- Finds out which entries a group has acknowledged.
--
-- KEYS[1]  the stream
-- ARGV[1]  the group
--
-- Returns the last entry that the group has read, the one before the first unacknowledged entry, the ids of all
-- unacknowledged entries, and whether the stream has never removed an entry. A missing entry is an empty text.

local groups = redis.pcall('XINFO', 'GROUPS', KEYS[1])
if groups.err and not is_missing(groups) then
  return groups
end
local read_to = '0-0'
for _, group in ipairs(groups) do
  if field(group, 'name') == ARGV[1] then
    read_to = field(group, 'last-delivered-id')
  end
end
if read_to == '0-0' then
  return {'', '', {}, 1}
end

local pending, first = {}, nil
for _, consumer in ipairs(redis.call('XINFO', 'CONSUMERS', KEYS[1], ARGV[1])) do
  if field(consumer, 'pending') > 0 then
    -- XPENDING would need another permission.
    local read = redis.call('XREADGROUP', 'GROUP', ARGV[1], field(consumer, 'name'), 'STREAMS', KEYS[1], '0')
    for _, entry in ipairs(read[1][2]) do
      pending[#pending + 1] = entry[1]
      if not first or is_after(first, entry[1]) then
        first = entry[1]
      end
    end
  end
end
local done_to = read_to
if first then
  local before = redis.call('XREVRANGE', KEYS[1], '(' .. first, '-', 'COUNT', '1')[1]
  done_to = before and before[1] or ''
end
local stream = redis.call('XINFO', 'STREAM', KEYS[1])
return {read_to, done_to, pending, field(stream, 'entries-added') == field(stream, 'length') and 1 or 0}
