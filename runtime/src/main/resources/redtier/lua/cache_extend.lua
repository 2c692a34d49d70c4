-- Lets a key that exists live for at least some time.
-- KEYS 1 the key
-- ARGV 1 the time in ms
-- Reply 1
-- Safe to repeat.
if redis.call('PTTL', KEYS[1]) < tonumber(ARGV[1]) then
  redis.call('PEXPIRE', KEYS[1], ARGV[1])
end
return 1
