-- Counts the jobs of a queue. Only workers move due jobs and end expired leases, so both count as waiting here.
-- KEYS 1 stream of ready jobs, 2 delayed jobs, 3 dead letters, 4 leases, 5 meta
-- Reply {waiting, running, delayed, dead, ms for which the oldest waiting one has been due, the time in ms since when or 0,
--   dead letters that were deleted because of maxDeadLetters, 1 if the rate keeps waiting jobs from a free worker}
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
local ahead, deleted, throttled = unpack(redis.call('HMGET', KEYS[5], 'ahead', 'deleted', 'throttled'))
ahead = tonumber(ahead or 0)
local oldest = redis.call('XRANGE', KEYS[1], '(' .. delivered, '+', 'COUNT', 1)[1]
local since = oldest and tonumber(string.match(oldest[1], '^%d+'))

-- Counts the overdue members among the first `most`, by bisection: the ACL rules for queues need not allow ZCOUNT.
local function overdue(key, most)
  local function due_at(rank)
    local score = redis.call('ZRANGE', key, rank, rank, 'WITHSCORES')[2]
    return score and math.floor(tonumber(score)) - ahead or math.huge
  end
  local first = most > 0 and due_at(0) or math.huge
  if first > now then
    return 0
  end
  since = math.min(since or first, first)
  local count = 1
  while count < most do
    local middle = math.floor((count + most) / 2)
    if due_at(middle) <= now then
      count = middle + 1
    else
      most = middle
    end
  end
  return count
end

local delayed = redis.call('ZCARD', KEYS[2])
local due = overdue(KEYS[2], delayed)
running = running - overdue(KEYS[4], running)
local waiting = length - running + due
return {waiting, running, delayed - due, redis.call('ZCARD', KEYS[3]), math.max(0, now - (since or now)),
  since or 0, tonumber(deleted or 0), waiting > 0 and tonumber(throttled or 0) - ahead > now and 1 or 0}
