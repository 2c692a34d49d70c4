-- Takes a change out of the dead letters, and has it written if it is the newest of its key.
-- KEYS 1 stream of dead letters, 2 stream of changes, 3 hash of each key's newest change, 4 hash of failures by key,
--   5 hash of each key's newest dead letter
-- ARGV 1 id of the dead letter, 2 "1" to write it, "0" to forget it
-- Reply {key, 1 if it is written | 0 if not} | nil there is no such dead letter
local dead = redis.call('XRANGE', KEYS[1], ARGV[1], ARGV[1])[1]
if not dead then
  return nil
end
redis.call('XDEL', KEYS[1], ARGV[1])
local key = dead[2][2]
if redis.call('HGET', KEYS[5], key) ~= ARGV[1] then
  return {key, 0}
end
redis.call('HDEL', KEYS[5], key)
local failures = redis.call('HGET', KEYS[4], key)
if failures == '0' then
  redis.call('HDEL', KEYS[4], key)
end
if ARGV[2] ~= '1' or not failures or redis.call('HEXISTS', KEYS[3], key) == 1 then
  return {key, 0}
end
redis.call('HSET', KEYS[3], key, redis.call('XADD', KEYS[2], '*', 'key', key, 'value', dead[2][4], 'format', 2))
return {key, 1}
