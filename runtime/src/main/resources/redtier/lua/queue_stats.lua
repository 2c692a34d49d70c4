-- Counts the jobs of a queue. Only workers move due jobs and end expired leases, so both count as waiting here.
-- KEYS 1 stream of ready jobs, 2 delayed jobs, 3 dead letters, 4 leases, 5 meta
-- Reply {waiting, running, delayed, dead, ms for which the oldest waiting one has been due, the time in ms since when or 0,
--   dead letters that were deleted because of maxDeadLetters}
local length = redis.call('XLEN', KEYS[1])
local running, delivered = 0, '0-0'
if length > 0 then
  for _, group in ipairs(redis.call('XINFO', 'GROUPS', KEYS[1])) do
    for i = 1, #group, 2 do
      if group[i] == 'pending' then running = group[i + 1] end
      if group[i] == 'last-delivered-id' then delivered = group[i + 1] end
    end
  end
end
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local ahead, deleted = unpack(redis.call('HMGET', KEYS[5], 'ahead', 'deleted'))
ahead = tonumber(ahead or 0)
local oldest = redis.call('XRANGE', KEYS[1], '(' .. delivered, '+', 'COUNT', 1)[1]
local since = oldest and tonumber(string.match(oldest[1], '^%d+'))

local function overdue(key, most)
  local count = math.min(most, redis.call('ZCOUNT', key, '-inf', string.format('%.0f', now + ahead)))
  if count > 0 then
    local first = math.floor(tonumber(redis.call('ZRANGE', key, 0, 0, 'WITHSCORES')[2])) - ahead
    since = math.min(since or first, first)
  end
  return count
end

local delayed = redis.call('ZCARD', KEYS[2])
local due = overdue(KEYS[2], delayed)
running = running - overdue(KEYS[4], running)
return {length - running + due, running, delayed - due, redis.call('ZCARD', KEYS[3]), math.max(0, now - (since or now)),
  since or 0, tonumber(deleted or 0)}
