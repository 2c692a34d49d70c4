-- Notes a change of one key that is still to be written to the origin.
-- KEYS 1 stream of changes, 2 hash of each key's newest change, 3 sorted set of the latest appends, 4 stream of dead
--   letters; all of the key's partition
-- ARGV 1 key, 2 value, 3 most changes of a partition, 4 name of this append (random), 5 "1" only over another change of
--   this key that still waits, 6 number of dead letters above which each counts as a change
-- Reply 1 noted; otherwise nothing is written: 0 there are too many changes already | 2 there is none to replace | 3 there
--   are too many changes and dead letters together
-- Safe to repeat: an append that is known does nothing, also if newer changes of the key came after it.
if redis.call('ZSCORE', KEYS[3], ARGV[4]) then
  return 1
end
if ARGV[5] == '1' and redis.call('HEXISTS', KEYS[2], ARGV[1]) == 0 then
  return 2
end
local room = tonumber(ARGV[3]) - redis.call('XLEN', KEYS[1])
if room <= 0 then
  return 0
end
if redis.call('XLEN', KEYS[4]) - tonumber(ARGV[6]) >= room then
  return 3
end
local id = redis.call('XADD', KEYS[1], '*', 'key', ARGV[1], 'value', ARGV[2], 'format', 2)
redis.call('HSET', KEYS[2], ARGV[1], id)
-- Repeats come within a minute or so. The time is that of the change, which never falls.
redis.call('ZADD', KEYS[3], string.match(id, '^%d+'), ARGV[4])
redis.call('ZREMRANGEBYRANK', KEYS[3], 0, -10001)
redis.call('PEXPIRE', KEYS[3], 120000)
return 1
