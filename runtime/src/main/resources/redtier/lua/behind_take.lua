-- Takes or keeps a partition for one flusher and reads the newest changes of keys, in the order of the stream, once there
-- are enough or the oldest is old enough. Changes for which a newer one of their key waits are removed unread.
-- Source: the lease and fencing token of a lock, see lock_acquire.lua.
-- KEYS 1 owner of the partition, 2 last fencing token, 3 stream of changes, 4 hash of each key's newest change,
--   5 hash of unreadable changes, see behind_unreadable.lua, 6 '<last token of this script> <last token of a flusher before
--   1.2.0>'
-- ARGV 1 flusher (random), 2 its lease in ms, 3 most changes to read, 4 age in ms at which a change waits no longer, 5 id
--   of the change after which to read, "" for the first, 6 how many were passed by before it, 7 most bytes to read: more
--   only for a single change, 8 the token with which the caller has come to there
-- Reply {0} another flusher has it | {token, 1 if more can be read at once, id of the last change looked at or "",
--   change...}, each change {id, key, value}. Who has taken the partition anew, which gives it another token, reads from
--   the first, also if the reply to that was lost: what it knew of the changes before is outdated.
-- Safe to repeat: nothing is removed that is to be written.
local owner = redis.call('GET', KEYS[1])
if owner and owner ~= ARGV[1] then
  return {0}
end
-- A Redis that is full refuses a script whose first write may need memory, but changes must be written to make room.
redis.call('XDEL', KEYS[3], '0-0')
local time = redis.call('TIME')
local token = tonumber(redis.call('GET', KEYS[2]) or '0')
local last = ARGV[5]
if not owner then
  local own, older = string.match(redis.call('GET', KEYS[6]) or '0 0', '^(%d+) (%d+)')
  if token > tonumber(own) then
    older = string.format('%.0f', token)
  end
  token = math.max(token + 1, time[1] * 1000000 + time[2])
  redis.call('SET', KEYS[2], string.format('%.0f', token))
  redis.call('SET', KEYS[6], string.format('%.0f', token) .. ' ' .. older)
end
if string.format('%.0f', token) ~= ARGV[8] then
  last = ''
end
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
local function following(count)
  return redis.call('XRANGE', KEYS[3], last == '' and '-' or '(' .. last, '+', 'COUNT', count)
end
local reply = {token, 0, last}
local page = following(1)
if #page == 0 then
  return reply
end
local most = tonumber(ARGV[3])
local passed = last == '' and 0 or tonumber(ARGV[6])
local age = time[1] * 1000 + math.floor(time[2] / 1000) - tonumber(string.match(page[1][1], '^%d+'))
-- Below 0 the clock has stepped back, and may need any time to come to where it was.
if redis.call('XLEN', KEYS[3]) - passed < most and age >= 0 and age < tonumber(ARGV[4]) then
  return reply
end
local longest = tonumber(ARGV[7])
local taken, seen, read = 0, 0, 0
local skips = last ~= '' and redis.call('EXISTS', KEYS[5]) == 1
-- The flusher does not remember the unreadable changes that it has passed. One that is left would be written over this one.
local function supersede_unreadable(key, id)
  local older = string.match(redis.call('HGET', KEYS[5], key) or '', '^(.*) ')
  if older and older ~= id then
    redis.call('XDEL', KEYS[3], older)
    redis.call('HDEL', KEYS[5], key)
  end
end
while #page > 0 do
  for _, change in ipairs(page) do
    local id, key, value = change[1], change[2][2], change[2][4]
    local size = #key + #value
    local newest = redis.call('HGET', KEYS[4], key)
    if newest and newest ~= id then
      redis.call('XDEL', KEYS[3], id)
    elseif tonumber(change[2][6] or 1) <= 2 then
      if #reply > 3 and taken + size > longest then
        reply[2] = 1
        return reply
      end
      if skips and newest then
        supersede_unreadable(key, id)
      end
      taken = taken + size
      reply[#reply + 1] = {id, key, value}
    end
    last = id
    reply[3] = id
    seen = seen + 1
    read = read + size
  end
  local room = most + 3 - #reply
  if room <= 0 or taken >= longest or read >= 8 * longest or seen >= 8 * most + 100 then
    reply[2] = 1
    return reply
  end
  -- So many that what is read in vain stays small.
  page = following(math.min(room, 2 * #page, 128, math.floor(longest * seen / (read + 1)) + 1))
end
return reply
