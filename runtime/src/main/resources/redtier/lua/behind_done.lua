-- Removes changes that were written, only if the flusher still has the partition.
-- KEYS 1 owner of the partition, 2 stream of changes, 3 hash of each key's newest change, 4 hash of failures by key,
--   5 hash of each key's newest dead letter
-- ARGV 1 flusher, then for each change: id, key
-- Reply 1 removed | 0 another flusher has it or nobody, nothing removed
-- Safe to repeat.
if redis.call('GET', KEYS[1]) ~= ARGV[1] then
  return 0
end
for i = 2, #ARGV, 2 do
  local id, key = ARGV[i], ARGV[i + 1]
  redis.call('XDEL', KEYS[2], id)
  -- Dead letters of the key are older than what was written, and must not be written over it.
  redis.call('HDEL', KEYS[4], key)
  local letter = redis.call('HGET', KEYS[5], key)
  if letter then
    redis.call('HSET', KEYS[5], key, 'outdated ' .. string.match(letter, '%S+$'))
  end
  if redis.call('HGET', KEYS[3], key) == id then
    redis.call('HDEL', KEYS[3], key)
  end
end
return 1
