-- Takes a job out of the dead letters.
-- KEYS 1 stream of ready jobs, 2 dead letters, 3 the job, 4 meta, only if the job exceeds maxDeadLetters, which is counted
-- ARGV 1 id, 2 "1" to try it again from its first attempt on, "0" to forget it, 3 channel that wakes workers
-- Reply 1 done | 0 it is no dead letter
if not queue_remove_dead(KEYS[1], KEYS[2], KEYS[3], ARGV[1], ARGV[2] == '1') then
  return 0
end
if ARGV[2] == '1' then
  redis.call('PUBLISH', ARGV[3], 'work')
elseif KEYS[4] then
  redis.call('HINCRBY', KEYS[4], 'deleted', 1)
end
return 1
