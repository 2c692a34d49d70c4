-- Gives up a lock, only if the caller still owns it, and wakes who waits for it. Safe to repeat.
-- Source: https://redis.io/docs/latest/commands/set/#patterns
-- KEYS 1 lock
-- ARGV 1 owner, 2 channel on which the lock's key is announced
-- Reply 1 released | 0 it belongs to another or to nobody
-- If the server refuses the message, the reply is as UnsentMessages describes.
local held = redis.call('GET', KEYS[1])
if not held or string.sub(held, 1, #ARGV[1]) ~= ARGV[1] then
  return 0
end
redis.call('DEL', KEYS[1])
if type(redis.pcall('PUBLISH', ARGV[2], KEYS[1])) == 'table' then
  return {'@unsent', 1, ARGV[2], KEYS[1]}
end
return 1
