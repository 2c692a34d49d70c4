-- Notes changes that are still to be written to the origin, in their order, for as long as the partition has room.
-- KEYS 1 stream of changes, 2 hash of each key's newest change, 3 sorted set of the latest appends, 4 stream of dead
--   letters; all of one partition
-- ARGV 1 most changes of a partition, 2 name of this append (random), 3 "1" only over another change of the one key that
--   still waits, 4 number of dead letters above which each counts as a change, then for each change: key, value
-- Reply 1 all are noted | 4 there was room for only the first ones; otherwise nothing is written: 0 there are too many changes
--   already | 2 there is none to replace | 3 there are too many changes and dead letters together
-- Safe to repeat: an append that is known does nothing, also if newer changes of its keys came after it.
local count, partial = (#ARGV - 4) / 2, ARGV[2] .. ':partial'
if redis.call('ZSCORE', KEYS[3], ARGV[2]) then
  return 1
end
if count > 1 and redis.call('ZSCORE', KEYS[3], partial) then
  return 4
end
if ARGV[3] == '1' and redis.call('HEXISTS', KEYS[2], ARGV[5]) == 0 then
  return 2
end
local room = tonumber(ARGV[1]) - redis.call('XLEN', KEYS[1])
if room <= 0 then
  return 0
end
room = room - math.max(0, redis.call('XLEN', KEYS[4]) - tonumber(ARGV[4]))
if room <= 0 then
  return 3
end
local newest = {}
for i = 1, 2 * math.min(count, room), 2 do
  newest[i] = ARGV[i + 4]
  newest[i + 1] = redis.call('XADD', KEYS[1], '*', 'key', ARGV[i + 4], 'value', ARGV[i + 5], 'format', '2')
end
redis.call('HSET', KEYS[2], unpack(newest))
-- Repeats come within a minute or so. The time is that of the change, which never falls.
redis.call('ZADD', KEYS[3], string.match(newest[#newest], '^%d+'), count <= room and ARGV[2] or partial)
redis.call('ZREMRANGEBYRANK', KEYS[3], 0, -10001)
redis.call('PEXPIRE', KEYS[3], 120000)
return count <= room and 1 or 4
