-- Reserves jobs for the caller. queue_begin counts the attempt. A reservation that nobody begins ends after a moment and has
-- cost nothing.
-- KEYS 1 stream of ready jobs, 2 delayed jobs, 3 leases: '<entry> <token>' by the ms at which they end, 4 meta
-- ARGV 1 token of this claim, 2 most jobs to reserve, 3 how long to reserve them in ms, 4 visibility timeout in ms, for jobs
--   without a lease, 5 token of an earlier claim whose reply was lost, or empty, 6 of how many jobs to tell that come next
-- Reply {ms until the next delayed job is due or -1, {entry, id for each job}, {entry, id for each that may come next}}
-- Not safe to repeat, but the next claim may take back what was reserved.
redis.call('HDEL', KEYS[4], '')
local now, refusal = queue_time(KEYS[4])
if not now then
  return refusal
end
local time, ends = string.format('%.0f', now), string.format('%.0f', now + tonumber(ARGV[3]))

if ARGV[5] ~= '' then
  -- Reserved only, these end within as long as a reservation lasts; what was begun is found by its token as well.
  for _, lease in ipairs(redis.call('ZRANGEBYSCORE', KEYS[3], time, ends, 'LIMIT', 0, 1000)) do
    if string.match(lease, ' (.*)$') == ARGV[5] then
      redis.call('ZADD', KEYS[3], time, lease)
    end
  end
end

local taken, last = queue_take(KEYS[1], KEYS[2], KEYS[3], now, tonumber(ARGV[2]), ARGV[4])
if not taken then
  return last
end
for i = 1, #taken, 2 do
  redis.call('ZADD', KEYS[3], ends, taken[i] .. ' ' .. ARGV[1])
end

local next_due = redis.call('ZRANGE', KEYS[2], 0, 0, 'WITHSCORES')
return {
  next_due[2] and math.max(0, tonumber(next_due[2]) - now) or -1,
  taken,
  queue_coming(KEYS[1], last, ARGV[6]),
}
