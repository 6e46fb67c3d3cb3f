import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { errorName } from "../harness/error-names.ts";
import { readFileSync } from "node:fs";
import { PACKAGE_ROOT } from "../files/package-root.ts";
import { bridge, fn, load, loadModule, printed, type Run } from "../fixtures/toy-python.ts";
import { drainMicrotasks } from "../harness/ambient-guard.ts";
import { hash32 } from "../kit/hash32.ts";
import { SeededRandom } from "../kit/seeded-random.ts";
import { VirtualScheduler } from "../kit/virtual-scheduler.ts";
import { COPY_EXPORT } from "../model/copy-export.ts";
import type { ValueType } from "../model/python-interface.ts";
import { KEPT_ENTRIES } from "../model/variable-hook.ts";

function thrownBy(run: () => unknown) {
  try {
    run();
  } catch (error) {
    return error as Error;
  }
  throw new Error("it returned");
}

describe("values", () => {
  const codeUnits = fc.array(fc.constantFrom("a", "\0", "é", "€", "\ud83d", "\ude00"), {
    size: "medium",
  });
  test.each<[ValueType, fc.Arbitrary<unknown>]>([
    [{ list: "string" }, fc.array(codeUnits.map((it) => it.join("")))],
    ["bigint", fc.bigInt({ min: -(2n ** 2_000n), max: 2n ** 2_000n })],
    ["int", fc.maxSafeInteger()],
    ["float", fc.double()],
    ["bytes", fc.uint8Array()],
    ["json", fc.jsonValue().map((it) => JSON.parse(JSON.stringify(it)))],
  ])("%j comes back as it went", (type, values) => {
    const run = load("def run(value): return value", [type], type);
    fc.assert(
      fc.property(values, (value) => {
        expect(run(value)).toEqual(value);
      }),
      { seed: 1 },
    );
  });

  test("Python sees its own types", () => {
    const run = load("def run(*args): return repr(args)", [
      "int",
      "float",
      "bytes",
      "json",
      { named: "Decision" },
    ]);
    expect(run(1, 1, Uint8Array.of(97), [null, "😀"], { retryAfterMs: 2 })).toBe(
      "(1, 1.0, b'a', [None, '😀'], Decision(retry_after_ms=2))",
    );
  });

  test("an opaque value keeps its identity, and a copy does not", () => {
    const run = load(
      "import copy\ndef run(it, copies): return copy.deepcopy(it) if copies else it",
      ["opaque", "boolean"],
      "opaque",
    );
    const value = {};
    for (const each of [value, null, undefined, 1n]) expect(run(each, false)).toBe(each);
    expect(run(value, true)).not.toBe(value);
  });

  test("a port has only the members that the stub declares", () => {
    const run = load("def run(clock, name): return getattr(clock, name)()", [
      { named: "Clock" },
      "string",
    ]);
    const clock = { now: () => 7, secret: () => 8 };
    expect(run(clock, "now")).toBe(7);
    for (const name of ["secret", "constructor"])
      expect(() => run(clock, name)).toThrow("It has: now");
  });
});

describe("copies", () => {
  test.each([
    ["kept", [1, 2]],
    ["list(kept)", [1]],
  ])("after the caller changes `return %s`, the attempt has %j", (result, expected) => {
    const run = load(`kept = [1]\ndef run(): return ${result}`);
    (run() as number[]).push(2);
    expect(run()).toEqual(expected);
  });

  test.each([
    ["dict(it)", [1, 2]],
    ["copy.deepcopy(it)", [1]],
  ])("an argument that is kept as %s later holds %j", (copy, expected) => {
    const run = load(
      `import copy\nkept = []\ndef run(it):\n  kept.append(${copy})\n  return kept[0]["a"][:]`,
      ["json"],
    );
    const given = { a: [1] };
    run(given);
    given.a.push(2);
    expect(run({})).toEqual(expected);
  });

  test("the caller sees that its argument was changed", () => {
    const given = [2, 1];
    load("def run(it): it.sort()", ["json"])(given);
    expect(given).toEqual([1, 2]);
  });
});

describe("errors", () => {
  test("a ValueError is a RangeError, with the attempt's line", () => {
    const error = thrownBy(load("def run():\n  raise ValueError('no')"));
    expect(error).toBeInstanceOf(RangeError);
    expect(error.stack).toBe("ValueError: no\n    at run (toy.py:2:3)");
  });

  test("any other exception is a plain Error, but a model's error keeps its name", () => {
    expect(errorName(thrownBy(load("def run(): raise RuntimeError()")), {})).toBe("Error");
    const ofModel = Object.assign(new Error(), { name: "ConflictError" });
    expect(errorName(ofModel, {})).toBe("ConflictError");
  });

  test("an error that the spec throws again keeps no frames of earlier calls", () => {
    const source = `import traceback
def run(hook):
  try: hook()
  except Exception as error: return len(traceback.extract_tb(error.__traceback__))`;
    const run = load(source, [fn([], "undefined")]);
    const error = new Error("down");
    const hook = () => {
      throw error;
    };
    expect([run(hook), run(hook)]).toEqual([1, 1]);
  });

  test("a TypeError counts as a RangeError only for a number that is no int", () => {
    const run = load("def run(count): raise TypeError()", ["int"]);
    expect(() => run(1.5)).toThrow(RangeError);
    expect(() => run(1)).toThrow(TypeError);
  });

  test.each([new Error("hook"), undefined, 0])(
    "a callback's %s passes through Python",
    (reason) => {
      const run = load("def run(hook): hook()", [fn([], "undefined")]);
      expect(
        thrownBy(() =>
          run(() => {
            throw reason as Error;
          }),
        ),
      ).toBe(reason);
    },
  );
});

test("asyncio sleeps and times out on the scheduler that was passed in", async () => {
  const source = `import asyncio
async def run(clock, load):
  await asyncio.sleep(0.007)
  try: await asyncio.wait_for(asyncio.create_task(load()), 1.001)
  except TimeoutError: return clock.now()`;
  const run = load(source, [{ named: "Clock" }, fn([], { promise: "int" })], { promise: "int" });
  const scheduler = new VirtualScheduler(drainMicrotasks, 1e15);
  const result = run(scheduler, () => new Promise(() => {}));
  await scheduler.runUntilIdle();
  expect(await result).toBe(1e15 + 1_008);
});

test("an async function of the spec does nothing unless it is awaited", async () => {
  let calls = 0;
  const run = load("async def run(save): return save()", [fn([], { promise: "int" })], {
    promise: "int",
  });
  await expect(run(async () => (calls += 1))).rejects.toThrow("did you forget an await?");
  expect(calls).toBe(0);
});

test("a task may poll for a result, and its error may be handled later", async () => {
  const source = `import asyncio
async def fail(): raise KeyError()
async def run(load):
  failing, loading = asyncio.create_task(fail()), asyncio.create_task(load())
  while not loading.done(): await asyncio.sleep(0)
  try: await failing
  except KeyError: return loading.result()`;
  expect(await load(source, [fn([], { promise: "int" })], { promise: "int" })(async () => 7)).toBe(
    7,
  );
});

test.each<[string, ValueType, string]>([
  ["2**60 + 1", "json", "below 2**53"],
  ["{1: 2}.keys()", { list: "int" }, "expected a list, but got a dict_keys"],
  ["{'retry_after_ms': 1}", { named: "Decision" }, "expected an instance of Decision"],
])("returning %s is refused", (result, type, message) => {
  expect(load(`def run(): return ${result}`, [], type)).toThrow(message);
});

test("output without a line break arrives when the call ends", () => {
  printed.length = 0;
  load("for i in range(3): print(i, end=' ')");
  expect(printed).toEqual(["0 1 2 "]);
});

test("the kit that runs in the user's own Python has the grader's hash and random numbers", () => {
  const kit = readFileSync(`${PACKAGE_ROOT}/templates/attempt/kata_kit.py`, "utf8");
  const run = load(
    `${kit}\ndef run(text, seed): return [hash32(text, seed), SeededRandom(seed).next()]`,
    ["string", "int"],
  );
  fc.assert(
    fc.property(fc.string({ unit: "binary" }), fc.integer(), (text, seed) => {
      expect(run(text, seed)).toEqual([hash32(text, seed), new SeededRandom(seed).next()]);
    }),
    { seed: 1 },
  );
});

test("each copy of a module has variables of its own, and a service counts what it keeps", () => {
  const source =
    "seen = []\nclass Service: pass\ndef run():\n  seen.append(1)\n  it = Service()\n  it.links = {1: [2, 3]}\n  return it";
  const module = loadModule(source, [], { named: "Clock" });
  module.run();
  const service = module[COPY_EXPORT]().run() as Record<string, Run>;
  expect(service[KEPT_ENTRIES]!()).toMatchObject({
    "the variable seen": 1,
    "the attribute links": 3,
  });
});

test("the next run frees what the last has made, even a long linked list", () => {
  const run = load(
    "def run():\n  head = None\n  for _ in range(50_000): head = [head]\n  return head",
    [],
    "opaque",
  );
  const before = bridge.py.allocatedBytes();
  run();
  expect(bridge.py.allocatedBytes() - before).toBeGreaterThan(1e6);
  bridge.beginRun();
  expect(bridge.py.allocatedBytes() - before).toBeLessThan(1e5);
});

test.each([
  ["hashlib", "hashlib.md5(b'').hexdigest()[:8]", "d41d8cd9"],
  [
    "hmac",
    "hmac.new(b'Jefe', b'what do ya want for nothing?', 'sha256').hexdigest()[:8]",
    "5bdcc146",
  ],
  ["unicodedata", "unicodedata.normalize('NFKD', '\\N{LATIN SMALL LIGATURE FI}')", "fi"],
  [
    "datetime",
    "datetime.datetime.fromtimestamp(86_400, datetime.UTC).strftime('%Y-%m-%d')",
    "1970-01-02",
  ],
  ["datetime", "datetime.datetime.strptime('2020', '%Y').timestamp()", "1577836800.0"],
  [
    "logging",
    "logging.basicConfig(format='%(asctime)s') or logging.warning('')",
    "1970-01-01 00:00:00,000\nNone",
  ],
  ["random", "random.Random(42).randint(1, 100)", "82"],
  ["urllib.parse", "urllib.parse.urlsplit('http://A.b/c').hostname", "a.b"],
  ["decimal", "decimal.Decimal('0.1') * 3", "0.3"],
  ["traceback", "traceback.format_exception(KeyError(1))", "['KeyError: 1\\n']"],
  ["threading", "threading.RLock().acquire()", "True"],
  ["uuid", "uuid.uuid5(uuid.NAMESPACE_DNS, 'python.org').hex[:8]", "886313e1"],
])("%s works without files: %s", (module, expression, expected) => {
  printed.length = 0;
  load(`import ${module}\nprint(${expression})`);
  expect(printed.join("\n")).toBe(expected);
});
