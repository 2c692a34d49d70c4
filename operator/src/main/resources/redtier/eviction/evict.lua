-- Deletes a cached value that nobody has used or replaced since the operator inspected it.
-- KEYS 1 value
-- ARGV 1 its PEXPIRETIME at the inspection, 2 the least idle time in seconds that it has if nobody has used it since,
--      3 "1" if it is named like a path version
-- Reply 1 the freed bytes | 0 the key is gone, was used or was replaced | -1 it lacks the TTL or the content of a value,
--       2 the number of commands that the script has run
local key = KEYS[1]
local calls = 0
local function call(...)
  calls = calls + 1
  return redis.call(...)
end

if call('PEXPIRETIME', key) ~= tonumber(ARGV[1]) or call('OBJECT', 'IDLETIME', key) < tonumber(ARGV[2]) then
  return {0, calls}
end

-- The first byte alone could also be that of a bitmap. See "Caches" in dev/stored-formats.md.
local function has_stamp(head)
  local version = head:byte(1)
  if #head < 22 or (version ~= 1 and version ~= 2) then
    return false
  end
  local generation, expiry = struct.unpack('>di8', head, 2)
  if generation ~= 0 then
    return generation == -1 or (math.abs(generation) > 1e15 and math.abs(generation) < 2 ^ 53)
  end
  return (expiry > 1e12 and expiry < 1e13) or (version == 2 and (head:byte(23) == 20 or head:byte(23) == 36))
end

-- Checks both ends. A number counts only with its label of whitespace, because a counter is a number too.
local function is_json(head)
  local closing = ({['{'] = '}', ['['] = ']', ['"'] = '"'})[head:sub(1, 1)]
  if closing then
    return call('GETRANGE', key, -128, -1):reverse():match('%S') == closing
  end
  local word = head:match('^(%l+)%s*$')
  return word == 'null' or word == 'true' or word == 'false' or head:find('^%-?%d[%d.eE+-]*%s%s+$') ~= nil
end

local function is_value()
  local kind = call('TYPE', key).ok
  if ARGV[3] == '1' then
    -- A version that a write has set records an invalidation, and stays. One that a load has created is part of its responses.
    return kind == 'string' and call('GETRANGE', key, -128, -1):find('\100mark\120\44initial-', 1, true) ~= nil
  end
  if kind ~= 'string' then
    return kind == 'hash' and call('HSTRLEN', key, '@redtier') >= 21
  end
  local head = call('GETRANGE', key, 0, 63)
  local is_gzip = head:sub(1, 3) == '\31\139\8'
  -- A map in CBOR whose first key is "status".
  local is_response = head:find('^[\167\191]\102status') ~= nil
  return is_gzip or is_response or has_stamp(head) or is_json(head)
end

if ARGV[1] == '-1' or not is_value() then
  -- Otherwise such keys would stay the coldest of each sample, and no value would be selected.
  call('TOUCH', key)
  return {-1, calls}
end
local bytes = call('MEMORY', 'USAGE', key)
call('UNLINK', key)
return {bytes, calls}
