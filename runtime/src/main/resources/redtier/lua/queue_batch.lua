-- Completes the jobs that a worker has finished, begins the jobs that its earlier calls have reserved, and reserves the next ones.
-- A reservation uses no attempt. The lease of a job that is reserved ahead has expired from the start, so the job counts as
-- waiting, and an idle worker takes it over.
-- KEYS 1 stream of ready jobs, 2 leases: '<entry> <token>' by the ms at which they expire, 3 meta, one key for each finished job,
--   one key for each job to begin, the delayed jobs if ARGV 8 is not empty, the forgotten jobs if ARGV 4 is not empty. A key is
--   named only if it is needed, because a migrating slot delays calls that name a missing key.
-- ARGV 1 number of finished jobs, 2 number of jobs to begin, 3 how long to remember a job in ms, 4 how long a call that added a job
--   may be repeated in ms, or empty, 5 channel of events, 6 visibility timeout in ms, 7 bytes after which no further job is begun,
--   8 token of a new claim, or empty, 9 free workers, including those for the jobs to begin, 10 how many more jobs to reserve ahead,
--   11 how long to reserve jobs for free workers in ms, 12 `scan` of queue_take, or empty, 13 token of an earlier claim whose
--   reply was lost, or empty, 14 the caller's name for queue_idle, or empty, 15 how many jobs the caller is running,
--   16 `burst` and 17 `period` of queue_rate, or both empty;
--   then entry, token and event of each finished job, and entry and token of each job to begin
-- Reply {what queue_end returns, what queue_attempt returns}, and if the call has looked for jobs: {entry, id for each reserved
--   job}, how many jobs the free workers needed, ms until the next scan is useful or -1 if that is unknown, 1 if the caller stands by
-- Safe to repeat without a new claim. The next claim may take back what a claim has reserved.
local ready, leases = KEYS[1], KEYS[2]
local finished, reserved, key, argument = {}, {}, 4, 18
for i = 1, tonumber(ARGV[1]) do
  finished[i] = {KEYS[key], ARGV[argument], ARGV[argument + 1], ARGV[argument + 2]}
  key, argument = key + 1, argument + 3
end
for i = 1, tonumber(ARGV[2]) do
  reserved[i] = {KEYS[key], ARGV[argument], ARGV[argument + 1]}
  key, argument = key + 1, argument + 2
end
local token, forgotten = ARGV[8], ARGV[4] ~= '' and KEYS[#KEYS]
local only_completes = token == '' and not reserved[1]

local now, refusal
if forgotten or not only_completes then
  redis.call('HDEL', KEYS[3], '')
  now, refusal = queue_time(KEYS[3])
end
local ended = queue_end(ready, leases, finished, ARGV[3], ARGV[5], forgotten, ARGV[4], now)
if only_completes then
  return {ended, {}}
end
if not now then
  return refusal
end

local rate = ARGV[16] ~= '' and queue_rate(KEYS[3], tonumber(ARGV[16]), tonumber(ARGV[17]), now) or nil
local attempts, begun = {}, 0
if reserved[1] then
  local timeout = string.format('%.0f', now + tonumber(ARGV[6]))
  attempts, begun = queue_attempt(ready, leases, reserved, tonumber(ARGV[7]), timeout, rate, now)
end
local needed, ahead = math.max(0, tonumber(ARGV[9]) - begun), rate and 0 or tonumber(ARGV[10])
if token == '' or #attempts < #reserved or needed + ahead == 0 then
  return {ended, attempts}
end

-- Jobs that the rate has turned back come first.
local scan = rate and 0 or tonumber(ARGV[12])
local time, ends = string.format('%.0f', now), string.format('%.0f', now + tonumber(ARGV[11]))
if ARGV[13] ~= '' then
  for _, lease in ipairs(redis.call('ZRANGEBYSCORE', leases, time, ends, 'LIMIT', '0', '1000')) do
    if string.match(lease, ' (.*)$') == ARGV[13] then
      redis.call('ZADD', leases, string.format('%.0f', now - (scan or 0)), lease)
    end
  end
end
local next_due = (scan or needed > 0) and queue_move_due(ready, KEYS[key], now) or -1
local allowed, taken, more = rate and math.min(needed, rate.left) or needed, {}, false
if allowed + ahead > 0 then
  taken, more = queue_take(ready, leases, now, allowed, ahead, scan, ARGV[6])
end
if allowed < needed and #taken == 2 * allowed then
  next_due, more = rate.throttle(), false
end
local scored = {}
for i = 1, #taken, 2 do
  scored[i] = i < 2 * needed and ends or time
  scored[i + 1] = taken[i] .. ' ' .. token
end
if scored[1] then
  redis.call('ZADD', leases, unpack(scored))
end
local stands_by = ARGV[14] ~= '' and queue_idle(KEYS[3], ARGV[14], #taken < 2 * needed and tonumber(ARGV[15]) or nil, now)
if stands_by and next_due > 0 then
  next_due = -1
end
return {ended, attempts, taken, needed, more and 0 or next_due, stands_by and 1 or 0}
