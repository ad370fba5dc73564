-- An erased row has no master key, so this never restores its key. The join puts the values in their bound order.
UPDATE personal_key JOIN (SELECT 1) AS one_row ON key_id = ? AND master_id = ?
SET master_id = ?, wrapped_key = ?
