-- Returns the unused tokens of an instance's previous batch to a rate limit, and reserves the next batch.
-- KEYS[1] the counter, in the format of limits.lua. Reserved tokens count as used, so every version respects them.
-- KEYS[2] the open batches: a sorted set of "<16 hexadecimal digits>:<tokens>", scored by the time in ms until which
--      their unused tokens can be returned
-- ARGV[1] the limit, as for limits.lua, with the algorithm F, D, C or B. Its cost is the number of tokens to reserve, or 0
-- ARGV[2] big-endian doubles: the smallest useful batch, the largest batch in percent of the free tokens, the ms for
--      which a batch stays open, and of the previous batch: its unused tokens, and the window that counts them
-- ARGV[3] the previous batch as it is listed in KEYS[2], or an empty string
-- ARGV[4] the 16 digits of the new batch
-- Reply big-endian doubles: tokens reserved, tokens still free, microseconds until reset, microseconds until the window
--      ends (0 for a bucket), and the window that counts the tokens
-- Not safe to repeat. Never starts a window, because a window starts with a request.
--
-- Tokens of a window are valid until the window ends. A bucket has no such end: it would refill while an instance still
-- holds tokens, and then allow these tokens in addition to a full burst. The bucket's level is therefore kept above a
-- floor: the tokens of all open batches, plus what drains while a batch is open.
local call, floor, ceil, max, min = redis.call, math.floor, math.ceil, math.max, math.min
local read, write = struct.unpack, struct.pack
local counter, batches = KEYS[1], KEYS[2]
local kind, _, limit, capacity, window, tick, wanted = read('>c1c1ddddd', ARGV[1])
local smallest, percent, open, unused, counted = read('>ddddd', ARGV[2])
local time = call('TIME')
local micros = time[1] * 1000000 + time[2]
local now, millis = floor(micros / tick), floor(micros / 1000)

call('ZREMRANGEBYSCORE', batches, '-inf', millis)
if ARGV[3] == '' or call('ZREM', batches, ARGV[3]) == 0 then
  unused = 0
end

local function batch(free)
  local tokens = min(wanted, floor(free * percent / 100))
  return tokens >= smallest and tokens or 0
end

local state = call('GET', counter)
local tokens, free, reset, ends, place = 0, 0, 0, 0, 0
if state and kind == 'B' then
  local level, last, expires = read('>ddd', state)
  local used = max(0, level - max(0, now - last) * limit)
  local drains = ceil(open * 1000 / tick) * limit
  local returned = 0
  if unused > 0 then
    local lowest = 0
    for _, other in ipairs(call('ZRANGE', batches, '0', '-1')) do
      lowest = max(lowest, drains) + tonumber(string.sub(other, 18)) * window
    end
    returned = min(unused * window, max(0, used - lowest))
  end
  used = max(used - returned, drains)
  free = floor((capacity * window - used) / window)
  tokens = batch(free)
  if tokens > 0 then
    used = used + tokens * window
    reset, place = ceil(used / limit), now
    local ttl = 2 * ceil(reset * tick / 1000) + 1000
    call('SET', counter, write('>ddd', used, now, now + floor((ttl - 1) * 1000 / tick)), 'PX', ttl)
  elseif returned > 0 then
    -- The time of the level stays, because the rate may have changed since the batch was reserved.
    call('SETRANGE', counter, '0', write('>ddd', level - returned, last, expires))
  end
elseif state and kind == 'C' then
  local count, number, before = read('>ddd', state)
  if counted == number then
    count = max(0, count - unused)
  elseif counted == number - 1 then
    before = max(0, before - unused)
  end
  if number == floor(now / window) and count > 0 then
    ends, place = (number + 1) * window - now, number
    reset = ends + window
    free = limit - count - ceil(before * ends / window)
    tokens = batch(free)
  end
  call('SETRANGE', counter, '0', write('>ddd', count + tokens, number, before))
elseif state then
  local count, last = read('>dd', state)
  -- A change of the time zone moves the end of a calendar period.
  if counted == last or kind == 'D' and counted > now and math.abs(counted - last) <= window / 2 then
    count = max(0, count - unused)
  end
  if last > now and count > 0 then
    ends, reset, place = last - now, last - now, last
    free = limit - count
    tokens = batch(free)
  end
  call('SETRANGE', counter, '0', write('>dd', count + tokens, last))
end

if tokens > 0 then
  call('ZADD', batches, millis + open, ARGV[4] .. ':' .. string.format('%.0f', tokens))
  if call('PTTL', batches) < open then
    call('PEXPIRE', batches, open)
  end
end
return write('>ddddd', tokens, max(0, free - tokens), reset * tick, ends * tick, place)
