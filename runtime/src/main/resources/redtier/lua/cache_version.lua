-- Stores the marker of a version, unless there is a valid one.
-- KEYS 1 marker, 2 lease
-- ARGV 1 generation: a marker of an earlier one counts as absent, 2 ttl in ms, 3 channel or "" to tell nobody, 4 message,
--      5 rule, 6... the marker as for cache_room.lua
-- Reply 1 stored | 0 there is a marker | 2 refused for lack of memory; after a check {that, allowance}
-- Safe to repeat.
-- If the server refuses the message, the reply is as UnsentMessages describes.
-- luacheck: read globals cache_room cache_write
local refused, allowance = cache_room()
local head = ARGV[7] and redis.pcall('HGET', KEYS[1], '@redtier') or redis.pcall('GET', KEYS[1])
local outcome = 2
if type(head) == 'string' and (#head >= 21 and head:byte() == 1 and struct.unpack('>d', head, 2) or 0) >= tonumber(ARGV[1]) then
  outcome = 0
elseif not refused then
  local stored, failure = cache_write()
  if failure then
    return failure
  end
  outcome = stored and 1 or 2
end
local reply = allowance and {outcome, allowance} or outcome
if outcome == 1 and ARGV[3] ~= '' and type(redis.pcall('PUBLISH', ARGV[3], ARGV[4])) == 'table' then
  return {'@unsent', reply, ARGV[3], ARGV[4]}
end
return reply
