-- Removes a value and keeps others from rebuilding it while its origin is written, or goes on to do so. The lease says who
-- writes: "w", "1" if nothing else has changed the value meanwhile, else "0", ":", and the writers with commas between.
-- KEYS 1 value, 2 lease
-- ARGV 1 writer (random), 2 lease in ms, 3 "1" it goes on, 4 channel or "" to tell nobody, 5 message, 6 "1" a full Redis
--      rejects the call, and keeps the value
-- Reply 1
-- Safe to repeat.
-- If the server refuses the message, the reply is as UnsentMessages describes.
local lease = redis.call('GET', KEYS[2]) or ''
local writes = string.sub(lease, 1, 1) == 'w'
local known = writes and string.find(lease, ARGV[1], 1, true)
local lasts = math.max(redis.call('PTTL', KEYS[2]), tonumber(ARGV[2]))
if known and ARGV[3] == '1' then
  redis.call('PEXPIRE', KEYS[2], lasts)
  return 1
end
if ARGV[6] == '1' then
  redis.call('SETRANGE', KEYS[2], 0, '')
end
-- First, as a Redis that is full refuses a script whose first write may need memory.
redis.call('DEL', KEYS[1])
if known then
  redis.call('PEXPIRE', KEYS[2], lasts)
elseif writes then
  redis.call('SET', KEYS[2], 'w0:' .. string.sub(lease, 4) .. ',' .. ARGV[1], 'PX', lasts)
else
  -- Who goes on and is not known had been away for so long that others may have stored what was before.
  redis.call('SET', KEYS[2], (ARGV[3] == '1' and 'w0:' or 'w1:') .. ARGV[1], 'PX', ARGV[2])
end
if ARGV[4] ~= '' and type(redis.pcall('PUBLISH', ARGV[4], ARGV[5])) == 'table' then
  return {'@unsent', 1, ARGV[4], ARGV[5]}
end
return 1
