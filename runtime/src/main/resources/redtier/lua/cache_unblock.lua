-- Removes a writer from a lease (see cache_hold.lua). Unlike cache_written.lua, it may run late: it changes neither the value
-- nor a lease that the writer has no part in.
-- KEYS 1 lease
-- ARGV 1 writer
-- Reply 1 removed | 0 the lease does not name the writer
-- Safe to repeat.
local lease = redis.call('GET', KEYS[1]) or ''
if string.sub(lease, 1, 1) ~= 'w' or not string.find(lease, ARGV[1], 1, true) then
  return 0
end
local others = {}
for writer in string.gmatch(string.sub(lease, 4), '[^,]+') do
  if writer ~= ARGV[1] then
    others[#others + 1] = writer
  end
end
local left = math.max(1, redis.call('PTTL', KEYS[1]))
-- The first write needs no memory, so a full Redis accepts the script.
redis.call('DEL', KEYS[1])
if #others > 0 then
  redis.call('SET', KEYS[1], 'w0:' .. table.concat(others, ','), 'PX', left)
end
return 1
