import { expect, test } from "vitest";
import { CannotRun, START_SECONDS } from "../../values/value.ts";
import { EMPTY_REDIS, runCommand, unsupportedInScript, type Reply } from "../redis.ts";

function evaluate(source: string): Reply {
  const connection = { session: "ana", nowSeconds: START_SECONDS };
  return runCommand(EMPTY_REDIS, ["EVAL", source, "1", "key", "7"], connection).reply;
}

// The expected replies are from the Lua 5.1 manual and Redis's "Lua API reference".
test.each<[string, Reply]>([
  ["return {1, 2, 3.99, 'foo', nil, 'bar'}", [1, 2, 3, "foo"]],
  ["return {true, false, KEYS[1], ARGV[1]}", [1, null, "key", "7"]],
  ["return redis.call('GET', KEYS[1]) == false", 1],
  ["return redis.call('SET', KEYS[1], 1) == 'OK'", null],
  ["return ARGV[1] == 7", null],
  ["if 0 then return 'true' end", "true"],
  ["return -7 % 3", 2],
  ["local x = 1 do local x = x + 1 end return x", 1],
  ["local t = redis.call('TIME') return t[1] * 1e6 + 123456 .. ''", "1.8934992001235e+15"],
])("%s", (source, reply) => {
  expect(unsupportedInScript(source)).toBeUndefined();
  expect(evaluate(source)).toEqual(reply);
});

test.each([
  ["release_lock", "release_lock"],
  ["e0e1f9fabfc9d4800c877a703b823ac0578ff8db", "e0e1f9fabfc9d4800c877a703b823ac0578ff8db"],
  ["local x = 1\nhold all the seats\nreturn x", "hold all the seats"],
  ["count = 1", "count"],
  ["if false then return cjson.decode(ARGV[1]) end", "cjson.decode"],
  ["return math.pi", "math.pi"],
  ["local function f()\n  return 1\nend", "local function f()"],
  ["redis.call('XADD', 'log')", "redis.call('XADD', 'log')"],
  ["local math = {} return math.min(1)", "math.min"],
  ["return constructor(1)", "constructor"],
  ["return 1 ".padEnd(5_001), "EVAL"],
])("names what it cannot run in %.40s", (source, code) => {
  expect(unsupportedInScript(source)).toBe(code);
  expect(() => evaluate(source)).toThrow(new CannotRun(code));
});

test.each([
  ["local x = 1 return ARGV[1] > x", "return ARGV[1] > x"],
  ["redis.call('INCRBY', KEYS[1], 0.5)", "INCRBY key 0.5"],
  ["while true do end", "while true do end"],
  ["local s = 'x' for i = 1, 40 do s = s .. s end", "s = s .. s"],
  ["local t = {} t[1] = t return t", "return"],
  ["return #{1, nil, 3}", "return #{1, nil, 3}"],
  ["for k in pairs({a = 1, b = 2}) do end", "for k in pairs({a = 1, b = 2}) do end"],
])("stops the run of %s", (source, code) => {
  expect(() => evaluate(source)).toThrow(new CannotRun(code));
});
