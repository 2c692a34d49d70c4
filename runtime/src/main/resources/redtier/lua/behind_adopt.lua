-- Migrates a partition that version 0.1.0 wrote. It records which dead letters are the newest of their keys, as
-- behind_fail.lua does for new dead letters.
-- KEYS 1 stream of dead letters, 2 hash of each key's newest dead letter; its field "" is the last one looked at, 3 hash of
--   failures by key, 4 hash of each key's newest change, 5 a hash of format 1 to delete: its keys may still have cached
--   values, which a flusher removes for every change
-- ARGV 1 most bytes to read: more only for a single letter
-- Reply 1 there may be more to look at | 0 that was all
-- Safe to repeat.
-- Needs no memory, so that this goes on in a Redis that is full, see behind_take.lua.
redis.call('XDEL', KEYS[1], '0-0')
redis.call('DEL', KEYS[5])
local last = redis.call('HGET', KEYS[2], '') or '0-0'
local read, count = 0, 1
while read < tonumber(ARGV[1]) do
  local letters = redis.call('XRANGE', KEYS[1], '(' .. last, '+', 'COUNT', count)
  if #letters == 0 then
    return 0
  end
  for _, letter in ipairs(letters) do
    local key = letter[2][2]
    last = letter[1]
    read = read + #letter[2][4]
    if not letter[2][10] and redis.call('HEXISTS', KEYS[4], key) == 0 then
      redis.call('HSET', KEYS[2], key, last)
      if redis.call('HEXISTS', KEYS[3], key) == 0 then
        redis.call('HSET', KEYS[3], key, 0)
      end
    end
  end
  redis.call('HSET', KEYS[2], '', last)
  count = math.min(2 * count, 16)
end
return 1
