-- Removes an instance from the idle list, and wakes its successor if it was a listener.
-- KEYS 1 meta
-- ARGV 1 name of the instance
-- Reply 1
-- Safe to repeat. The first write needs no memory, so a full Redis accepts the script.
redis.call('HDEL', KEYS[1], '')
queue_idle(KEYS[1], ARGV[1], nil, 0)
return 1
