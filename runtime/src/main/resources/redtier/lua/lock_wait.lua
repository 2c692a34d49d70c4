-- Reads, writes or deletes the record of what the owner of a lock waits for.
-- KEYS 1 the record
-- ARGV none: reads | 1 the record's value, 2 its ttl in ms; "0" deletes the record if it has this value
-- Reply the value or nil for a read, else 1
-- Safe to repeat.
if not ARGV[1] then
  return redis.call('GET', KEYS[1])
end
if ARGV[2] ~= '0' then
  -- A full Redis rejects the record, and maxWait then ends a deadlock.
  redis.pcall('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
elseif redis.call('GET', KEYS[1]) == ARGV[1] then
  redis.call('DEL', KEYS[1])
end
return 1
