-- Takes a lock if it is free.
-- Source: SET NX PX of https://redis.io/docs/latest/commands/set/#patterns; fencing tokens after M. Kleppmann, "How to
-- do distributed locking" (2016). A token is the server's time in microseconds, or 16 more than the highest one of the
-- slot where the clock is behind that. 15 are left out, for threads of the owner's process to which it passes the lock on.
-- KEYS 1 lock; only with fencing: 2 highest token of the slot, 3 the lock's own counter: the only one that
--      version 0.1.0 wrote. It is updated while it exists, and while the clock is behind
-- ARGV 1 owner: "2:" and 36 random characters, 2 lease in ms, 3 ttl of the highest token in ms, 4 a token that is surpassed,
--      5... owners of the caller whose replies were lost: what they have is the caller's
-- The lock holds the owner, with fencing ":" and its token.
-- Reply token: taken (0 without fencing); a number costs Redis less than a table | {ms until the present lease ends}
-- Safe to repeat: an owner that asks again keeps its lock and gets a new token.
-- luacheck: read globals write_with_margin
local held, floor, counter
if KEYS[2] then
  held, floor, counter = unpack(redis.call('MGET', KEYS[1], KEYS[2], KEYS[3]))
else
  held = redis.call('GET', KEYS[1])
end
if held then
  local owner, own = string.sub(held, 1, #ARGV[1]), false
  for i = 1, #ARGV do
    own = own or (i == 1 or i > 4) and ARGV[i] == owner
  end
  if not own then
    return {redis.call('PTTL', KEYS[1])}
  end
end
if not KEYS[2] then
  write_with_margin('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
  return 0
end
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local highest = math.max(tonumber(floor or 0), tonumber(counter or 0), tonumber(ARGV[4]))
local token = math.max(highest + 16, now)
local text = string.format('%.0f', token)
write_with_margin('SET', KEYS[2], text, 'PX', ARGV[3])
if counter or token > now then
  -- Until the clock is past the token, and no sooner than it would have ended.
  local ttl = math.max(redis.call('PTTL', KEYS[3]), math.ceil((token - now) / 1000) + 1000)
  redis.call('SET', KEYS[3], text, 'PX', string.format('%.0f', ttl))
end
redis.call('SET', KEYS[1], ARGV[1] .. ':' .. text, 'PX', ARGV[2])
return token
