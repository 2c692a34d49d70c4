-- Decides several rate limits together: all of them count the request, or none does. Or gives back what was counted.
-- Or decides about several requests, each with one limit, that came at the same time.
-- KEYS one per limit; its name tells algorithm, window and what is counted, so a change of these starts anew
-- ARGV[1] "1" count the request if all limits allow it, "0" only tell, "-1" give back, "n" each limit is for itself,
--      "+" count even above the limit (a cost that a response reported), "?" as "0", but remaining may be negative
-- ARGV[i + 1] limit i: a letter for the algorithm, "e" it rejects or "s" it only watches, then big-endian doubles:
--      limit, capacity, window in ticks, microseconds per tick, cost, and to give back: where it was counted.
--      D, P and limits with plans always have that sixth number, and more after it (see below)
-- ARGV[#KEYS + 2] for "n": how many such requests there are of each limit, big-endian doubles
-- Reply big-endian doubles, seven per limit: whether all allow it 0|1, whether this one does 0|1, remaining, in
--      microseconds: until reset, until retry, to wait, and where it was counted; after giving back as if only asked.
--      For "n" the second is how many requests are allowed (-1: none was decided, since the key holds something else),
--      and the others are those of the last one allowed; until retry is that of the first one rejected
-- Not safe to repeat. All numbers are whole and below 2^53, where doubles are exact. Every key has a ttl, which
-- a write keeps where it is long enough, since to set one costs the server nearly as much as the rest of the write.
-- The server's clock decides. Where it stepped back, what was counted counts as if it were new: nothing is given away, and it
-- is over as soon as it would be then. C, and L of more than 1000 entries, wait for steps of up to a window.
-- Doubles as bytes, for what is stored and said: text and lists would cost the server as much as all the rest.
--
-- F  fixed window: starts with a subject's first request; its end is stored and never moved. Stored: count, end
-- C  sliding window counter (Cloudflare, "How we built rate limiting", 2017): of the window before, as much counts as
--    still overlaps; compared by cross-multiplication. Stored: count, number of the window, count before
-- L  sliding window log: a list with an entry (time, sum so far, cost) for each request. The sums make the cost of any
--    part of the list a subtraction, and let entries be found by halving.
--    A refund sets its entry's cost to 0. While such holes remain, the sums are too high, and the last entry has two more
--    numbers: the cost of the whole list, and the number of holes made. Both costs are upper bounds, so the lower one counts.
-- B  bucket as a meter: token bucket, and leaky bucket as a meter (ITU-T I.371: the virtual scheduling of GCRA and this
--    "continuous-state leaky bucket" decide the same). One cost is `window` units, each tick drains `limit` units: no
--    division is rounded, and the level does not depend on the limit. Stored: level, tick, tick until which the key lives
-- Q  leaky bucket as a queue: as B, and a request waits until what came before it has drained.
--    B and Q of a limit with plans have one more number, which is ignored. Their key's ttl follows a slower plan.
-- D  calendar window: as F, but it ends with the current day or month. The further numbers are the starts of consecutive
--    periods in ms, of which the server's clock selects one. Stored: count, end
-- P  permits: a sorted set of IDs, scored by expiry in ms; the window is the lease. The sixth number is the ID of the new
--    permit, or 0 to take none. The further numbers are permits to release first. permits.lua renews and releases.
--
-- Given back is what was counted and nothing else, so that what did take place stays counted: F while that window runs,
-- C while its window tells something, L that very entry.
-- luacheck: read globals enter_margin write_with_margin
local call, floor, ceil, max, read, write = redis.call, math.floor, math.ceil, math.max, struct.unpack, struct.pack
local mode, limits, allowed = ARGV[1], #KEYS, 1
local apart = mode == 'n'
local counts = mode ~= '0' and mode ~= '?'
-- What a key holds must not fail the requests for other keys.
local ask = apart and redis.pcall or call
local time = call('TIME')
local micros = time[1] * 1000000 + time[2]
-- Of the limit at hand; of several that are decided together they are kept in `states`.
local key, argument, kind, watch, limit, capacity, window, tick, cost, now, used, stamp, before, free, retry, delay, first
-- For how many ticks the key will live at least with the ttl that it has.
local lives
-- The state of a log: how many entries it has, how one is read and found, and its holes; nil if its last entry needs no update.
local length, entry, search, holes
-- How many requests there are, how many of them fit, and whether the key holds something else.
local times, fit, alien = 1, 0, false
-- Where a request to be given back was counted, and whether something was given back.
local counted, changed
-- The error of a Redis beyond its margin, and whether a limit has a counter. Permits begin with a write that needs no memory,
-- after which Redis would accept any number of new counters.
local full, grows
local states = limits > 1 and not apart and {}
local replies = limits > 1 and {}

-- Limits that are decided together are all read before any is written, else each is read and written in its turn.
for step = 1, 2 * limits do
  local i, reading = ceil(step / 2), step % 2 == 1
  if states then
    reading = step <= limits
    i = reading and step or step - limits
  end

  if reading then
    key = KEYS[i]
    if argument ~= ARGV[i + 1] then
      argument = ARGV[i + 1]
      kind, watch, limit, capacity, window, tick, cost = read('>c1c1ddddd', argument)
    end
    now = floor(micros / tick)
    -- `free` is the cost that may be spent now; `stamp`, `before` and `first` are each algorithm's own.
    used, stamp, before, retry, delay, first = 0, 0, 0, 0, 0, 0
    counted, changed, lives = nil, false, 0
    if apart then
      times = read('>d', ARGV[limits + 2], 8 * i - 7)
    elseif mode == '-1' then
      counted = read('>d', ARGV[i + 1], 43)
      -- A refund needs no memory. This first write lets a full Redis accept it.
      local left = call('PTTL', key)
      if left > 0 then
        call('PEXPIRE', key, string.format('%.0f', left))
      end
    end
    if kind ~= 'P' then
      grows = true
    elseif states and mode == '1' and not full then
      local probe = redis.pcall('ZADD', key, 'XX', 'CH', 0, '')
      full = type(probe) == 'table' and not enter_margin(probe, key) and probe
    end
    local state = ask(kind == 'L' and 'LLEN' or kind == 'P' and 'ZCARD' or 'GET', key)
    if apart then
      local size = (kind == 'F' or kind == 'D') and 16 or 24
      alien = type(state) == 'table' or type(state) == 'string' and #state ~= size
      if alien then
        state = kind == 'L' and 0
      end
    end

    if kind == 'B' or kind == 'Q' then
      stamp = now
      if state then
        local level, last, expires = read('>ddd', state)
        if last > now then
          last, changed = now, counts
        end
        lives = expires - now
        used = max(0, level - (now - last) * limit)
        -- Places behind it in a queue are given away already, so a queue takes nothing back.
        if counted and kind == 'B' and used > 0 then
          used, changed = max(0, used - cost * window), true
        end
      end
      free = floor((capacity * window - used) / window)
      if kind == 'Q' then
        delay = stamp - now + ceil(used / limit)
      end
    elseif kind == 'F' then
      stamp = now + window
      if state then
        local count, last = read('>dd', state)
        if last > now and count > 0 then
          -- Never further away than a window, should the clock have stepped back.
          if last > stamp then
            last, changed = stamp, counts
          end
          stamp = last
          used, lives = count, stamp - now
          if counted == stamp then
            used, changed = max(0, used - cost), true
          end
        end
      end
      free = limit - used
    elseif kind == 'C' then
      stamp = floor(now / window)
      if state then
        local count, last, earlier = read('>ddd', state)
        if last > stamp + 1 then
          last, changed = stamp + 1, counts
        end
        if last >= stamp then
          used, before = count, earlier
          if last > stamp then
            stamp, now = last, last * window
          end
        elseif last == stamp - 1 then
          before = count
        end
        if counted == stamp then
          used, changed = max(0, used - cost), true
        elseif counted == stamp - 1 then
          before, changed = max(0, before - cost), true
        end
      end
      first = (stamp + 1) * window - now
      if used > 0 then
        lives = first + window
      end
      free = limit - used - ceil(before * first / window)
    elseif kind == 'D' then
      local begins, following
      for at = 51, #argument - 23, 8 do
        local start, finish, later = read('>ddd', argument, at)
        if start <= now and now < finish then
          begins, stamp, following = start, finish, later
          break
        end
      end
      if state then
        local count, last = read('>dd', state)
        -- After a change of the time zone, a count belongs to the period whose end is nearest to the stored end.
        -- Every midnight is on a quarter of an hour, unlike a provisional end.
        local other = stamp > 0 and last ~= stamp and last % 900000 == 0
        if last > now and count > 0 and not (other and last - begins < stamp - last) then
          used, lives = count, last - now
          if stamp == 0 or other and following - last < last - stamp then
            -- The count is that of the next period, as after the clock has stepped back. Or the caller's periods do not
            -- include this time.
            stamp = last
          elseif other and last < stamp and window <= 86400000 then
            -- A day is never extended, because much of its count may be from before the last midnight of the new zone.
            stamp = last
          elseif last ~= stamp then
            changed = counts
          end
          if counted and counted > now and math.abs(counted - last) <= window / 2 then
            used, changed = max(0, used - cost), true
          end
        end
      end
      if stamp == 0 then
        -- The caller's clock is days off. It learns the server's time from the reply, and its next call sets the end.
        stamp = now + 60000
      end
      free = limit - used
      kind, argument = 'F', nil
    elseif kind == 'P' then
      for at = 51, #argument, 8 do
        call('ZREM', key, string.format('%.0f', (read('>d', argument, at))))
      end
      stamp = read('>d', argument, 43)
      used = call('ZCOUNT', key, now + 1, '+inf')
      free = limit - used
    else
      -- Entries before index `first` have expired; `stamp` is the sum of all, `before` the life left to the newest.
      length = state
      entry = function(index)
        return read('>ddd', call('LINDEX', key, index))
      end
      search = function(low, found)
        local high = length
        while low < high do
          local middle = floor((low + high) / 2)
          if found(entry(middle)) then
            high = middle
          else
            low = middle + 1
          end
        end
        return low
      end
      local last, whole = length > 0 and call('LINDEX', key, '-1'), nil
      holes = nil
      if last and #last > 24 then
        whole, holes = read('>dd', last, 25)
      end
      if counted and last then
        local function is_refunded(index)
          local seen, _, part = entry(index)
          return seen == counted and part == cost, seen > counted
        end
        -- Merged requests share a time. If their costs are equal, their holes come first.
        local index = search(0, function(seen, _, part) return seen > counted or seen == counted and part > 0 end)
        changed = index < length and is_refunded(index)
        if not changed then
          local passed
          index = search(0, function(seen) return seen >= counted end) - 1
          while index < length - 1 and not changed and not passed do
            index = index + 1
            changed, passed = is_refunded(index)
          end
        end
        if changed then
          if not whole then
            local _, sum, part = entry(0)
            whole, holes = read('>d', last, 9) - sum + part, 0
          end
          call('LSET', key, index, write('>ddd', counted, select(2, entry(index)), 0))
          whole, holes = whole - cost, holes + 1
          -- Holes are closed among the last 32 entries, or all together when there are as many as requests to move.
          local from = 2 * holes > length and 1 or length - index <= 32 and max(1, index)
          while from and from > 1 and select(3, entry(from - 1)) == 0 do
            from = from - 1
          end
          if from and from < length then
            -- The first entry stays, because a migrating slot refuses a key that is missing.
            local moved, kept, _, sum = call('RPOP', key, length - from), {}, entry(-1)
            for at = #moved, 1, -1 do
              local seen, _, part = read('>ddd', moved[at])
              if part > 0 then
                sum = sum + part
                kept[#kept + 1] = write('>ddd', seen, sum, part)
              end
            end
            for at = 1, #kept, 1000 do
              call('RPUSH', key, unpack(kept, at, math.min(#kept, at + 999)))
            end
            length, holes = from + #kept, from > 1 and max(0, holes - #moved + #kept) or 0
          end
          last = call('LINDEX', key, '-1')
        end
      end
      if last then
        local newest, oldest, sum, part
        newest, stamp = read('>dd', last)
        local ahead = newest - now
        now = max(now, newest)
        oldest, sum, part = entry(0)
        if oldest + window <= now then
          first = search(1, function(seen) return seen + window > now end)
          if first < length then
            oldest, sum, part = entry(first)
          end
        end
        while part == 0 and first < length do
          first = first + 1
          if first < length then
            sum, part = select(2, entry(first))
          end
        end
        if first < length then
          used = stamp - sum + part
          before = newest + window - now
        end
        if holes then
          if holes > 0 then
            local expired, side = 2 * first <= length, 0
            for index = expired and 0 or first, (expired and first or length) - 1 do
              side = side + select(3, entry(index))
            end
            whole = expired and whole - side or side
          end
          if holes > 0 and whole < used then
            used = whole
          else
            holes = 0
          end
          -- Also a rejection removes expired entries, so that they are read only once.
          changed = changed or counts and (first > 0 or ahead > 0)
        end
        if ahead > 0 and counts and length <= 1000 then
          now = now - ahead
          for index = 0, length - 1 do
            local seen, total, own = entry(index)
            write_with_margin('LSET', key, index, write('>ddd', seen - ahead, total, own))
          end
        elseif ahead > window and counts then
          -- One entry for all: to move so many would hold the server up.
          now, stamp, before, first, length = now - ahead, used, window, 0, 1
          holes = nil
          call('LTRIM', key, -1, -1)
          call('LSET', key, 0, write('>ddd', now, used, used))
        end
      end
      free = limit - used
    end

    fit = cost <= free and 1 or 0
    if times > 1 and fit == 1 then
      fit = math.min(times, floor(free / cost))
    end
    if fit < times then
      -- The first one that does not fit comes after those that do.
      local take = fit * cost
      if watch == 'e' then
        allowed = 0
      end
      if kind == 'B' or kind == 'Q' then
        retry = stamp - now + ceil((used + (take + cost - capacity) * window) / limit)
        if #argument > 50 and used > lives * limit then
          changed = counts
        end
      elseif kind == 'F' then
        retry = stamp - now
      elseif kind == 'C' then
        local room = limit - used - take - cost
        if room > 0 then
          retry = first - floor(room * window / before)
        elseif room == 0 then
          retry = first
        else
          retry = first + max(0, window - floor((limit - cost) * window / max(1, used + take)))
        end
      elseif kind == 'P' then
        retry = 1000
      else
        local needed = stamp + take + cost - limit
        local index
        if holes and holes > 0 then
          -- Beyond these entries, the sums give a time that is late enough.
          local excess = used + take + cost - limit
          for at = first, math.min(length, first + 100) - 1 do
            excess = excess - select(3, entry(at))
            if excess <= 0 then
              index = at
              break
            end
          end
        end
        index = index or search(first, function(_, sum) return sum >= needed end)
        retry = window
        if index < length then
          retry = entry(index) + window - now
        end
      end
    end
    if states then
      states[i] = {key, kind, limit, window, tick, cost, now, used, stamp, before, free, retry, delay, first, changed,
        fit, lives, holes}
    end
  else
    if full and grows and allowed == 1 then
      return full
    end
    if states then
      key, kind, limit, window, tick, cost, now, used, stamp, before, free, retry, delay, first, changed, fit,
        lives, holes = unpack(states[i], 1, 18)
    end
    local change, reset = 0, 0
    if (mode == '1' and allowed == 1 or apart) and not alien then
      change = fit * cost
    elseif mode == '+' then
      -- A debt is at most 1000 times the limit.
      cost = max(0, math.min(cost, free + 1000 * limit))
      change = cost
    end
    if kind == 'B' or kind == 'Q' then
      used = used + change * window
      if used > 0 then
        reset = stamp - now + ceil(used / limit)
      end
    else
      used = used + change
      if kind == 'C' then
        reset = used > 0 and first + window or before > 0 and first or 0
      elseif used > 0 and kind ~= 'P' then
        reset = kind == 'F' and stamp - now or change > 0 and window or before
      end
    end
    if change > 0 or changed then
      local ttl = max(1, ceil(reset * tick / 1000))
      if kind == 'L' then
        for sum = cost, change, cost do
          write_with_margin('RPUSH', key, write('>ddd', now, stamp + sum, cost))
        end
        -- After RPUSH, because a full Redis checks only the first write.
        if holes and change > 0 then
          local index = -1 - change / cost
          call('LSET', key, index, string.sub(call('LINDEX', key, index), 1, 24))
        end
        if first > 0 then
          call('LTRIM', key, first, -1)
        end
        local last = holes and used > 0 and call('LINDEX', key, '-1')
        if last and (holes > 0 or #last > 24) then
          write_with_margin('LSET', key, '-1', string.sub(last, 1, 24) .. (holes > 0 and write('>dd', used, holes) or ''))
        end
        call('PEXPIRE', key, ttl)
      elseif kind == 'P' then
        if stamp > 0 then
          call('ZREMRANGEBYSCORE', key, '-inf', now)
          call('ZADD', key, now + window, string.format('%.0f', stamp))
          if call('PTTL', key) < window then
            call('PEXPIRE', key, window)
          end
        end
      else
        local kept, state = lives >= reset
        if kind == 'F' then
          state = write('>dd', used, stamp)
        elseif kind == 'C' then
          state = write('>ddd', used, stamp, before)
        else
          if not kept then
            -- Longer than it has to be, so that the next requests need no new one.
            ttl = 2 * ttl + 1000
            lives = floor((ttl - 1) * 1000 / tick)
          end
          state = write('>ddd', used, stamp, now + lives)
        end
        if kept then
          -- In its place, which costs less than to put another there.
          write_with_margin('SETRANGE', key, '0', state)
        else
          write_with_margin('SET', key, state, 'PX', ttl)
        end
      end
    end
    local reply =
      write('>ddddddd', allowed, alien and -1 or fit, mode == '?' and free or max(0, free - change), reset * tick,
        retry * tick, delay * tick, kind == 'L' and now or stamp)
    if not replies then
      return reply
    end
    replies[i] = reply
  end
end
return table.concat(replies)
