-- Records since when changes have been unreadable. The hash expires an hour after a flusher last met such a change.
-- KEYS 1 stream of changes, 2 hash of '<id of the change> <ms since 1970>' by key
-- ARGV 1 longest wait in ms, then for each change: key, id
-- Reply for each change 1 it has waited too long | 0 it waits
-- Safe to repeat.
-- Needs no memory, so that this goes on in a Redis that is full, see behind_take.lua.
redis.call('XDEL', KEYS[1], '0-0')
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local expired = {}
for i = 2, #ARGV, 2 do
  local id, since = string.match(redis.call('HGET', KEYS[2], ARGV[i]) or '', '^(.*) (%d+)$')
  if id ~= ARGV[i + 1] then
    since = now
    redis.call('HSET', KEYS[2], ARGV[i], ARGV[i + 1] .. ' ' .. string.format('%.0f', now))
  end
  expired[#expired + 1] = now - tonumber(since) >= tonumber(ARGV[1]) and 1 or 0
end
redis.call('PEXPIRE', KEYS[2], 3600000)
return expired
