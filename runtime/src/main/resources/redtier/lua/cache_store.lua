-- Stores a value: one that was rebuilt only if the rebuilder's lease still stands, one that is known to be current in
-- any case. Either ends the lease, but for that of who writes the origin. An invalidation deletes the lease, so a value that
-- was loaded before it is never stored after it.
-- Source: lease tokens as in "Scaling Memcache at Facebook" (NSDI 2013), section 3.2.1.
-- KEYS 1 value, 2 lease
-- ARGV 1 owner of the lease, or "" to store in any case, 2 ttl in ms, 3 channel or "" to tell nobody, 4 message, 5 rule,
--      6... the value as for cache_room.lua, or nothing if there is no value any more
-- Reply 1 stored | 0 the lease is gone, nothing written | 2 refused for lack of memory | 3 the same for a put at maxmemory;
--       after a check {that, allowance}
-- Safe to repeat: who stored it finds the lease gone, and says that it was not stored.
-- If the server refuses the message, the reply is as UnsentMessages describes.
-- luacheck: read globals cache_room cache_replaces_in_place cache_write
local refused, allowance = cache_room()
refused = refused and not cache_replaces_in_place()
if ARGV[1] ~= '' and redis.call('GET', KEYS[2]) ~= ARGV[1] then
  local outcome = refused and 2 or 0
  return allowance and {outcome, allowance} or outcome
end
-- Whether there is anything to tell.
local changed = true
if ARGV[6] and not refused then
  local stored, failure = cache_write()
  if failure then
    return failure
  end
  refused = not stored
elseif not refused then
  changed = redis.call('DEL', KEYS[1]) == 1
end
local full = refused and string.find(ARGV[5], '^p') and type(redis.pcall('SETRANGE', KEYS[2], 0, '')) == 'table'
if refused and string.find(ARGV[5], '^[dpr]') then
  redis.call('DEL', KEYS[1])
end
local lease = ARGV[1] ~= '' and 'l' or redis.call('GETRANGE', KEYS[2], 0, 0)
if lease == 'w' then
  redis.call('SETRANGE', KEYS[2], 1, '0')
elseif lease ~= '' then
  redis.call('DEL', KEYS[2])
end
local outcome = full and 3 or refused and 2 or 1
local reply = allowance and {outcome, allowance} or outcome
if changed and ARGV[3] ~= '' and type(redis.pcall('PUBLISH', ARGV[3], ARGV[4])) == 'table' then
  return {'@unsent', reply, ARGV[3], ARGV[4]}
end
return reply
