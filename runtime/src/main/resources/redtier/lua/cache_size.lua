-- Measures a cached value without reading it.
-- KEYS 1 value
-- Reply the bytes of a String, or of all fields and values of a Hash; 0 if the key is absent or of another type
-- Safe to repeat.
local kind = redis.call('TYPE', KEYS[1]).ok
local size = kind == 'string' and redis.call('STRLEN', KEYS[1]) or 0
if kind == 'hash' then
  for _, field in ipairs(redis.call('HKEYS', KEYS[1])) do
    size = size + #field + redis.call('HSTRLEN', KEYS[1], field)
  end
end
return size
