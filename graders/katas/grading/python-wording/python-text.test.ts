import { readFileSync } from "node:fs";
import fc from "fast-check";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { OwnData } from "./own-data.ts";
import { PythonText } from "./python-text.ts";

const SOURCE = `row = {"myKey": 1, 'url': 2, 'requestId': 3}\nclass Boom(Exception): pass`;

function textOf(kata: string, ...input: string[]): PythonText {
  const json = readFileSync(`${PACKAGE_ROOT}/katas/${kata}/python/interface.json`, "utf8");
  return new PythonText(JSON.parse(json), new OwnData(SOURCE, input));
}

const bucket = textOf("rate-limiting/token-bucket");

test.each([
  [
    'new TokenBucket({"refillMs":Number.NaN,"clock":{"readings":0}})',
    "TokenBucket(refill_ms=math.nan, clock=clock)",
  ],
  ["new TokenBucket({ ..., refillMs: -1, clock })", "TokenBucket(..., refill_ms=-1, clock=clock)"],
  [
    'tryAcquire("a", 2) -> {"allowed":true,"remaining":0,"retryAfterMs":0}',
    'try_acquire("a", 2) -> Decision(allowed=True, remaining=0, retry_after_ms=0)',
  ],
  ['{"at":10,"tryAcquire":["a",2]}', 'at 10 ms: try_acquire("a", 2)'],
  ['tryAcquire("a", undefined)', 'try_acquire("a")'],
  ["[null,undefined,7n,Number.NEGATIVE_INFINITY]", "[None, None, 7, -math.inf]"],
  ["Uint8Array.from([104,105,0,34])", String.raw`b"hi\x00\x22"`],
  ['{__proto__:null,"myKey":false,"ofSpec":1}', '{"myKey": False, "ofSpec": 1}'],
  ['{"capacity":1,"refillMs":undefined}', '{"capacity": 1}'],
  ['{"setup":{"hasClock":undefined}}', '{"setup": {}}'],
  ["rpRzosLr is not refillMs", "rpRzosLr is not refill_ms"],
  ["user:null and a/true/refillMs", "user:null and a/true/refillMs"],
  ["throws KeyError: 'refillMs' is null", "raises KeyError: 'refillMs' is null"],
  ["run -> Boom: an array, true", "run -> Boom: an array, true"],
  ["threw SyntaxError: null", "raised SyntaxError: null"],
  ["binascii.Error: false", "binascii.Error: false"],
  ["struct.error: false", "struct.error: false"],
  ["it rejected with Error: null", "it raised Exception: null"],
  [
    'a() throws Boom: null; null; tryAcquire("a") resolves with null',
    'a() raises Boom: null; null; try_acquire("a") returns None',
  ],
  ["resolves", "returns None"],
  [
    "Your module throws while it loads: RangeError: null",
    "Your module raises while it loads: ValueError: null",
  ],
  ["throws or rejects with RangeError", "raises ValueError"],
  ["threw KeyError: null [a,b] tryAcquire", "raised KeyError: null [a,b] tryAcquire"],
  ["threw Error: unimplemented: A.b", "raised NotImplementedError: A.b"],
  ['[[null,"cut, null', '[[None, "cut, null'],
])("%s reads %s", (text, python) => {
  expect(bucket.of(text)).toBe(python);
});

test("a request of a system has a dataclass or keyword arguments", () => {
  const text = textOf("systems/url-shortener-service");
  expect(text.of('create({requestId: "r1", url: "u"}), resolve({code: "a"})')).toBe(
    'create(NewLink(request_id="r1", url="u")), resolve(code="a")',
  );
});

test("the attempt's own dict is no dataclass", () => {
  const text = textOf("systems/url-shortener-service");
  expect(text.of('{"requestId":"r1","url":null}')).toBe('{"requestId": "r1", "url": None}');
});

test("a string of the input stays as it is, even without quotes", () => {
  const text = textOf("rate-limiting/token-bucket", 'put("null", "refillMs")');
  expect(text.of("null is null")).toBe("null is None");
  expect(text.of('{"refillMs":undefined}')).toBe('{"refillMs": None}');
});

test("the JSON of a cluster keeps its keys", () => {
  const text = textOf("replication/quorum-store");
  expect(text.of('readRepair({"setTimer":true})')).toBe('readRepair({"setTimer": True})');
});

test("English stays as it is", () => {
  const text = "the false positive rate (of 2,000 keys), a number in [0, 1), 3) a new key(s)";
  expect(bucket.of(text)).toBe(text);
});

test("a string literal stays as it is", () => {
  const unit = fc.constantFrom("null", "tryAcquire", "threw Error: ", ...'"\\,({[]}) '.split(""));
  fc.assert(
    fc.property(fc.string({ unit }), (text) => {
      const literal = JSON.stringify(text);
      expect(bucket.of(`[${literal},null]`)).toBe(`[${literal}, None]`);
    }),
  );
});

test("a very deep value does not overflow the stack", () => {
  const deep = "[".repeat(20_000);
  expect(bucket.of(deep)).toBe(deep);
});
