-- Ends a job well, see queue_end, and gives the caller the next one, in one round trip where the caller has named its key: it
-- knows which jobs come next from the call before. Another one is only reserved, as by queue_claim.
-- KEYS 1 to 4 of queue_end, 5 delayed jobs, one key for each job that may be the next, then, if it is to be used, the set of
--   forgotten jobs
-- ARGV 1 to 6 of queue_end, 7 token of the new claim, 8 how long to reserve a job in ms, 9 visibility timeout in ms, 10 of
--   how many jobs to tell that come next if the last one is taken that was named, then the entry of each
--   job that may be the next
-- Reply {what queue_end says, {entry, id} of the next job or an empty list, what queue_attempt says of it or 0 if it is only
--   reserved, {entry, id for each that may come next} or an empty list}; only the first where there is no next job
-- Not safe to repeat; but the next job is given only by the call that ends the one before. So who gets no reply calls
-- queue_complete, and then knows by queue_begin whether it was given one.
local named, first = {}, 11
for i = first, #ARGV do
  named[ARGV[i]] = i
end
local forgotten = KEYS[#ARGV - first + 7]
local ended = queue_end(forgotten)
local now = ended == 1 and queue_time(KEYS[3])
local taken, last
if now then
  taken, last = queue_take(KEYS[1], KEYS[5], KEYS[2], now, 1, ARGV[9])
end
if not taken or not taken[1] then
  return {ended}
end
local entry, place = taken[1], named[taken[1]]
local attempt = 0
if place then
  attempt = queue_attempt(KEYS[1], KEYS[2], KEYS[place - first + 6], entry, ARGV[7], now, ARGV[9], true)
  if attempt == 0 then
    return {ended}
  end
end
if attempt == 0 or attempt[4] == 0 then
  redis.call('ZADD', KEYS[2], string.format('%.0f', now + tonumber(ARGV[8])), entry .. ' ' .. ARGV[7])
end
if place and place < #ARGV then
  last = nil
end
return {ended, taken, attempt, queue_coming(KEYS[1], last, ARGV[10])}
