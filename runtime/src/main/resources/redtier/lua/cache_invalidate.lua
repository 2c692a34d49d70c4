-- Removes values and ends their rebuilds, which may have read older ones. Who writes the origin goes on to exclude others,
-- but does not cache what it writes.
-- KEYS the values, then the leases. A caller that is about to replace the values names only their leases.
-- ARGV 1 number of values, and to tell others: 2 channel, 3... messages
-- Reply 1
-- Safe to repeat.
-- If the server refuses the message, the reply is as UnsentMessages describes.
local values = tonumber(ARGV[1])
if values > 0 then
  -- First, as a Redis that is full refuses a script whose first write may need memory.
  redis.call('DEL', unpack(KEYS, 1, values))
end
for i, lease in ipairs(redis.call('MGET', unpack(KEYS, values + 1))) do
  if lease and string.sub(lease, 1, 1) == 'w' then
    redis.call('SETRANGE', KEYS[values + i], 1, '0')
  elseif lease then
    redis.call('DEL', KEYS[values + i])
  end
end
for i = 3, #ARGV do
  if type(redis.pcall('PUBLISH', ARGV[2], ARGV[i])) == 'table' then
    return {'@unsent', 1, ARGV[2], unpack(ARGV, i)}
  end
end
return 1
