-- Reads both ends of a cached String in one step, so that they belong to the same value.
-- KEYS 1 value
-- ARGV 1 the most bytes of each end
-- Reply the length, the first bytes and the last bytes; nothing if the key is absent or of another type
-- Safe to repeat.
if redis.call('TYPE', KEYS[1]).ok ~= 'string' then
  return {}
end
local bytes = tonumber(ARGV[1])
return {
  redis.call('STRLEN', KEYS[1]),
  redis.call('GETRANGE', KEYS[1], 0, bytes - 1),
  redis.call('GETRANGE', KEYS[1], -bytes, -1)
}
