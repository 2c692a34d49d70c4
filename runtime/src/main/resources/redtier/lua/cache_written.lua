-- Ends the hold of a writer, see cache_hold.lua, and stores what it wrote if nothing else has changed the value meanwhile:
-- else only the origin knows what is current, and nothing is cached.
-- KEYS 1 value, 2 lease
-- ARGV 1 writer, 2 ttl in ms, 3 channel or "" to tell nobody, 4 message, 5 rule, 6... the value as for cache_room.lua, or
--      nothing if nothing is to be cached. The previous value is deleted under every rule, because the origin has changed
-- Reply 1 stored | 0 nothing is cached | 2 refused for lack of memory; after a check {that, allowance}
-- Safe to repeat: nothing is cached then.
-- If the server refuses the message, the reply is as UnsentMessages describes.
-- luacheck: read globals cache_room cache_write
local refused, allowance = cache_room()
local lease = redis.call('GET', KEYS[2]) or ''
local stored = false
if ARGV[6] and not refused and lease == 'w1:' .. ARGV[1] then
  stored = cache_write()
  refused = not stored
end
if not stored then
  redis.call('DEL', KEYS[1])
end
local others = {}
if string.sub(lease, 1, 1) == 'w' then
  for writer in string.gmatch(string.sub(lease, 4), '[^,]+') do
    if writer ~= ARGV[1] then
      others[#others + 1] = writer
    end
  end
end
if #others > 0 then
  redis.call('SET', KEYS[2], 'w0:' .. table.concat(others, ','), 'PX', math.max(1, redis.call('PTTL', KEYS[2])))
else
  redis.call('DEL', KEYS[2])
end
local outcome = stored and 1 or refused and 2 or 0
local reply = allowance and {outcome, allowance} or outcome
if ARGV[3] ~= '' and type(redis.pcall('PUBLISH', ARGV[3], ARGV[4])) == 'table' then
  return {'@unsent', reply, ARGV[3], ARGV[4]}
end
return reply
