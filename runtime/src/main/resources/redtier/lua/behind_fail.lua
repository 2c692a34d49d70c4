-- Counts a failure of the change of one key; after the last attempt it becomes a dead letter, which replaces the
-- previous dead letter of that key.
-- KEYS 1 owner of the partition, 2 stream of changes, 3 hash of each key's newest change, 4 hash of failures by key,
--   5 hash of each key's newest dead letter, 6 stream of dead letters
-- ARGV 1 flusher, 2 key, 3 error, 4 most failures, 5.. ids of the changes, the newest last
-- Reply 1 it is a dead letter | 0 it is tried again | 2 a newer one waits, which is written instead | -1 another flusher
--   has the partition, nothing written
-- Not safe to repeat: it counts.
if redis.call('GET', KEYS[1]) ~= ARGV[1] then
  return -1
end
-- Needs no memory, so that this goes on in a Redis that is full, see behind_take.lua.
redis.call('XDEL', KEYS[2], '0-0')
local key, id = ARGV[2], ARGV[#ARGV]
local newest = redis.call('HGET', KEYS[3], key)
local superseded = newest and newest ~= id
if not superseded then
  local failures = redis.call('HINCRBY', KEYS[4], key, 1)
  if failures < tonumber(ARGV[4]) then
    return 0
  end
  local change = redis.call('XRANGE', KEYS[2], id, id)[1]
  if change then
    local previous = redis.call('HGET', KEYS[5], key)
    local letter = redis.call('XADD', KEYS[6], '*', 'key', key, 'value', change[2][4], 'error', ARGV[3], 'attempts', failures,
      'format', 2)
    if previous and newest then
      redis.call('XDEL', KEYS[6], string.match(previous, '%S+$'))
    end
    -- The flusher ran behind_adopt.lua when it took the partition, so that script can skip all letters up to this one.
    redis.call('HSET', KEYS[5], key, letter, '', letter)
    -- No failures yet of whatever comes next. Writing a change of the key removes this field, which marks
    -- the dead letter as outdated.
    redis.call('HSET', KEYS[4], key, 0)
  end
  redis.call('HDEL', KEYS[3], key)
end
for i = 5, #ARGV do
  redis.call('XDEL', KEYS[2], ARGV[i])
end
if superseded then
  redis.call('HDEL', KEYS[4], key)
  return 2
end
return 1
