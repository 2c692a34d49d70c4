-- Counts and refunds requests by ID, so that a refund can be repeated, and can follow a check whose reply was lost.
-- The function limits(keys, arguments) is limits.lua.
-- KEYS n counters, then the records of requests
-- ARGV[1] n, ARGV[2..n + 1] the limits, as for limits.lua. Then for each record a letter, and the number of its counter:
--      c  count the request in all n counters, and record it for this counter
--      f  the first refund, whose cost and place are in the limit's argument. It needs no record, which may be evicted
--      r  a repeated refund, or that of a check without a reply. Only a recorded request is refunded
--      k  the request stays counted
-- Reply with c, that of limits.lua; otherwise 0
-- A record has the cost and the place as big-endian doubles. "r" leaves an empty record, which cancels a delayed "c" or "f".
-- Only r and k are safe to repeat.
-- luacheck: read globals limits write_with_margin
local LONGEST_RECORD_MS, EMPTY_RECORD_MS = 3600000, 300000
local n = tonumber(ARGV[1])
local counted, mode = {}, nil
for i = n + 1, #KEYS do
  local key, action, counter = KEYS[i], string.sub(ARGV[i + 1], 1, 1), tonumber(string.sub(ARGV[i + 1], 2))
  local limit, record = ARGV[counter + 1], redis.call('GET', key)
  if action == 'c' then
    counted[counter] = key
    mode = record and '0' or mode or '1'
  elseif record ~= '' then
    -- After a script's first write, a full Redis accepts all its further writes.
    if record then
      redis.call('DEL', key)
    end
    if action == 'f' then
      limits({KEYS[counter]}, {'-1', limit})
    elseif action == 'r' then
      if record then
        limits({KEYS[counter]}, {'-1', string.sub(limit, 1, 34) .. record .. string.sub(limit, 51)})
      end
      pcall(write_with_margin, 'SET', key, '', 'PX', EMPTY_RECORD_MS)
    end
  end
end
if not mode then
  return 0
end
local reply = limits({unpack(KEYS, 1, n)}, {mode, unpack(ARGV, 2, n + 1)})
for counter, key in pairs(counted) do
  local allowed, within, _, reset, _, _, place = struct.unpack('>ddddddd', reply, 56 * counter - 55)
  if mode == '1' and allowed == 1 and within == 1 then
    -- After the reset, a bucket has regained the tokens, and a refund would return those of later requests.
    local ttl = math.max(1, math.min(LONGEST_RECORD_MS, math.floor(reset / 1000)))
    write_with_margin('SET', key, string.sub(ARGV[counter + 1], 35, 42) .. struct.pack('>d', place), 'PX', ttl)
  end
end
return reply
