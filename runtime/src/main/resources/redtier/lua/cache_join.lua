-- Gives a load that excludes no other load the lease under which it may store. Concurrent loads share one lease, so the
-- first to finish stores; an invalidation deletes the lease, so none that began before it does.
-- KEYS 1 value, 2 lease
-- ARGV 1 owner (random, after "ls"), 2 lease in ms
-- Reply the owner of the lease | "" the origin is being written, and the caller must not store
-- Safe to repeat.
local owner = redis.call('GET', KEYS[2])
if not owner then
  redis.call('SET', KEYS[2], ARGV[1], 'PX', ARGV[2])
  return ARGV[1]
end
if string.sub(owner, 1, 1) ~= 'l' then
  return ''
end
-- A shared lease can outlive the load that took it, and must last for this load too.
if string.sub(owner, 1, 2) == 'ls' and redis.call('PTTL', KEYS[2]) < tonumber(ARGV[2]) then
  redis.call('PEXPIRE', KEYS[2], ARGV[2])
end
return owner
