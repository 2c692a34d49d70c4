-- For the operator: retries or discards dead letters that died before a request, and names the next ones. The meta hash holds
-- the request's cutoff and count, so another operator can continue it, and a job that dies again is left alone.
-- KEYS 1 stream of ready jobs, 2 dead letters, 3 meta, 4.. one key for each job
-- ARGV 1 name of the request, 2 its time in ms, 3 "1" to retry or "0" to discard, 4 channel that wakes workers, 5 how many next
--   ids to name, then the id of each job
-- Reply {how many jobs the request has changed so far, {ids of the oldest dead letters that are left for it}}
-- Safe to repeat.
redis.call('HDEL', KEYS[3], '')
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local request, cutoff, count, ahead = unpack(redis.call('HMGET', KEYS[3], 'request', 'request-cutoff', 'request-count', 'ahead'))
if request ~= ARGV[1] then
  -- The requester's clock may be ahead.
  cutoff, count = math.min(now, tonumber(ARGV[2]) + tonumber(ahead or 0)), 0
end
cutoff, count = tonumber(cutoff), tonumber(count)
for i = 4, #KEYS do
  local died = redis.call('ZSCORE', KEYS[2], ARGV[i + 2])
  if died and tonumber(died) < cutoff then
    queue_remove_dead(KEYS[1], KEYS[2], KEYS[i], ARGV[i + 2], ARGV[3] == '1')
    count = count + 1
  end
end
cutoff = string.format('%.0f', cutoff)
redis.call('HSET', KEYS[3], 'request', ARGV[1], 'request-cutoff', cutoff, 'request-count', count)
if ARGV[3] == '1' and KEYS[4] then
  redis.call('PUBLISH', ARGV[4], 'work')
end
local ids = redis.call('ZRANGEBYSCORE', KEYS[2], '-inf', '(' .. cutoff, 'LIMIT', 0, ARGV[5])
for _, id in ipairs(ids) do
  -- Other clients can write these keys, and must not fill the operator's memory.
  if #id > 1024 then
    return {err = 'ERR a dead letter has an ID of ' .. #id .. ' bytes, which Redtier cannot have written; remove it from ' .. KEYS[2]}
  end
end
return {count, ids}
