import { afterEach, beforeEach, expect, test } from "vitest";
import { bridge, fn, load } from "../../fixtures/toy-python.ts";
import type { ValueType } from "../../model/python-interface.ts";

const AWAITABLE: ValueType = { promise: "int", hint: "Awaitable" };
const SEQUENCE: ValueType = { list: "int", hint: "Sequence" };

beforeEach(() => void (bridge.variety.isOn = true));
afterEach(() => void (bridge.variety.isOn = false));

test.each<[ValueType, unknown, string[]]>([
  [SEQUENCE, [1], ["list", "tuple"]],
  [{ list: "int", hint: "Iterable" }, [1], ["list", "list_iterator", "tuple"]],
  [{ dict: "int", hint: "Mapping" }, { a: 1 }, ["dict", "mappingproxy"]],
  [{ list: "int" }, [1], ["list"]],
  [{ dict: "int" }, { a: 1 }, ["dict"]],
])("%j takes the forms that it allows, in the same order in every run", (type, value, forms) => {
  const run = load("def run(it): return type(it).__name__", [type]);
  const seen = [run(value), run(value), run(value)];
  expect(new Set(seen)).toEqual(new Set(forms));
  bridge.beginRun();
  expect([run(value), run(value), run(value)]).toEqual(seen);
});

const AWAIT_THRICE = `import inspect
async def run(load):
  seen = [inspect.iscoroutinefunction(load)]
  for _ in range(3):
    result = load()
    try: seen.append(f"{type(result).__name__} {await result}")
    except ValueError: seen.append("raises")
  return seen`;

test.each<ValueType>([AWAITABLE, { union: ["opaque", AWAITABLE] }])(
  "a callback that returns %j is a plain def, and returns each kind of awaitable",
  async (returns) => {
    const run = load(AWAIT_THRICE, [fn([], returns)], { promise: "json" });
    expect(await run(async () => 7)).toEqual([false, "Task 7", "Future 7", "coroutine 7"]);
  },
);

test("each kind of awaitable raises only when it is awaited", async () => {
  const run = load(AWAIT_THRICE, [fn([], AWAITABLE)], { promise: "json" });
  const fail = () => {
    throw new RangeError();
  };
  expect(await run(fail)).toEqual([false, "raises", "raises", "raises"]);
});

test("what is declared as an async def stays one", async () => {
  const run = load(AWAIT_THRICE, [fn([], { promise: "int" })], { promise: "json" });
  expect(await run(async () => 7)).toEqual([true, "coroutine 7", "coroutine 7", "coroutine 7"]);
});

test("an async def that returns a Task has forgotten an await, unless it has no result", async () => {
  const source = "async def run(load): return load()";
  const runFor = (promise: ValueType) => load(source, [fn([], AWAITABLE)], { promise });
  await expect(runFor("opaque")(async () => 7)).rejects.toThrow("returned a Task or a Future");
  await expect(runFor("undefined")(async () => 7)).resolves.toBeUndefined();
});

test.each([
  ["it + [1]", expect.stringContaining("one was a tuple")],
  ["it[5]", undefined],
])("only a failure that the usual form heals is blamed on the form: %s", async (code, note) => {
  const run = load(`def run(it): ${code}`, [SEQUENCE]);
  const passes = async () => {
    bridge.beginRun();
    try {
      run([1]);
      return true;
    } catch {
      return false;
    }
  };
  expect(await passes()).toBe(false);
  expect(await bridge.variety.blame(passes)).toEqual(note);
});
