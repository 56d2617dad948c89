-- SPDX-License-Identifier: Apache-2.0
--
-- The script for wrk. Each thread loads one member and goes through that member's sessions in turn.
-- Thread i connects to the port of the URL plus i, and reads its session ids from the file DIRECTORY/sessions-i.txt.
-- Arguments: DIRECTORY, and paths that are separated by commas. The last line of the output is the result as JSON.

local threads = 0

function setup(thread)
   thread.addr = wrk.lookup(wrk.host, tostring(wrk.port + threads))[1]
   thread:set("member", threads)
   threads = threads + 1
end

local visits, position = {}, 0

function init(args)
   local heads = {}
   for path in args[2]:gmatch("[^,]+") do
      heads[#heads + 1] = "GET " .. path .. " HTTP/1.1\r\nHost: " .. wrk.host .. "\r\nCookie: vertx-web.session="
   end
   -- The paths alternate, and each pass shifts them by one, so that every session gets every path.
   for pass = 1, #heads do
      local turn = pass
      for id in io.lines(args[1] .. "/sessions-" .. member .. ".txt") do
         turn = turn % #heads + 1
         visits[#visits + 1] = heads[turn] .. id .. "\r\n\r\n"
      end
   end
end

function request()
   position = position % #visits + 1
   return visits[position]
end

function done(summary, latency)
   local errors = summary.errors
   print(string.format(
      '{"responses":%d,"micros":%d,"badStatus":%d,"socketErrors":%d,"timeouts":%d,"p50":%d,"p99":%d,"max":%d}',
      summary.requests, summary.duration, errors.status, errors.connect + errors.read + errors.write, errors.timeout,
      latency:percentile(50), latency:percentile(99), latency.max))
end
