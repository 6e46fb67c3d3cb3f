import { describe, expect, test } from "vitest";
import { bridge, fn, JOB, load } from "../fixtures/toy-python.ts";
import { drainMicrotasks } from "../harness/ambient-guard.ts";
import { RunNotes } from "./run-notes.ts";

const notes = new RunNotes(bridge);
let subjects = 0;

function watched(source: string) {
  const run = load(source, [], "undefined");
  const file = `${(subjects += 1)}.py`;
  notes.watch({ ...JOB, sources: { [file]: source } }, file);
  return run;
}

describe("shared state", () => {
  test.each([
    [
      "class A:\n  def __init__(self, a,\n    items=[]): items.append(1)\ndef run(): A(1)",
      "3 creates the default of `items`",
    ],
    ["def run(*, seen={'a': []}): seen['a'].append(1)", "1 creates the default of `seen`"],
    [
      "class A:\n  size = 1\n  data = {}\ndef run(): A().data[1] = 2",
      "3 creates `data` on the class",
    ],
    [
      "class A:\n  __ids = set()\n  def add(self): self.__ids.add(1)\ndef run(): A().add()",
      "2 creates `__ids` on the class",
    ],
    ["class A:\n  count = 0\ndef run(): A.count += 1", "2 creates `count`, a counter"],
    [
      "class Node: pass\nclass A:\n  head = Node()\ndef run(): A.head.next = 1",
      "3 creates `head` on the class",
    ],
    [
      "from collections import deque\n_log = deque()\ndef run(): _log.append(1)",
      "2 creates `_log` on the module",
    ],
    ["def run():\n  global name\n  name = 'a'\nname = ''", "4 creates `name` on the module"],
    ["def run():\n  global last\n  last += 1\nlast = 0", "4 creates `last`, a counter"],
    [
      "import itertools\nIDS = itertools.count()\ndef run(): next(IDS)",
      "2 creates `IDS`, a counter .* harmless if",
    ],
    [
      "import functools\nclass A:\n  @functools.cache\n  def get(self): return 1\ndef run(): A().get()",
      "3 gives `get` one cache",
    ],
    [
      "import functools\n@functools.lru_cache(9)\ndef rows(n): return []\ndef run(): rows(1)",
      "2 gives `rows` one cache",
    ],
    [
      "def memo(f):\n  seen = []\n  return lambda: seen.append(1)\n@memo\ndef run(): pass",
      "4 gives `run` variables",
    ],
  ])("%j is named", (source, note) => {
    watched(source)();
    expect(notes.take(true)).toMatch(new RegExp(`^Line ${note}(?!.*Line)`));
  });

  test.each([
    "class A:\n  data = {}\n  def __init__(self): self.data = {1: 2}\ndef run(): A()",
    "UNITS = {'k': 1000, 'nan': float('nan')}\ndef run(order=[]): UNITS['k']",
    "import functools\n@functools.cache\ndef a(n): return n\n@functools.lru_cache\ndef b(n): return n, 'x'\ndef run(): a(1), b(n=2)",
    "import logging\nlog = logging.getLogger()\ndef run(): log.debug('')",
    "import enum\nclass State(enum.Flag):\n  A = 1\n  B = 2\ndef run(): State.A | State.B",
    "import weakref\nclass A: pass\ngone = weakref.proxy(A())\ndef run(): pass",
  ])("nothing is shared in %j", (source) => {
    watched(source)();
    expect(notes.take(true)).toBe("");
  });

  test("state that only other tests would change is changeable", () => {
    watched("UNITS = {'k': 1}\nrows = []\ndef run(): len(rows)")();
    expect(notes.sharedState("changed")).toBe("");
    expect(notes.sharedState("changeable")).toMatch(/^Line 2 creates `rows`(?!.*Line)/);
  });
});

describe("lost work", () => {
  async function noteOn(body: string): Promise<string> {
    const source = `import asyncio\nasync def fail(): raise OSError("disk")\nasync def run(save):\n  ${body}\n  await asyncio.sleep(0)\n  await asyncio.sleep(0)`;
    const run = load(source, [fn([], { promise: "undefined" })], { promise: "undefined" });
    notes.beginRun();
    await run(async () => {});
    await drainMicrotasks();
    notes.failRun();
    return notes.take(true).replace(/ ?Line .*/, "");
  }
  const UNRETRIEVED =
    "In line 2, a task raised `OSError: disk`, and that exception was never retrieved.";

  test.each([
    ["fail()", "In line 4, coroutine 'fail' was never awaited, so it never ran: `fail()`."],
    ["it = save()", "In line 4, a coroutine was never awaited, so it never ran: `it = save()`."],
    ["asyncio.create_task(fail())", UNRETRIEVED],
    ["run.task = asyncio.create_task(fail())", UNRETRIEVED],
    ["await asyncio.gather(fail(), save(), return_exceptions=True)", ""],
    ["asyncio.create_task(fail()).cancel()", ""],
  ])("%s gets the note %j", async (body, note) => {
    expect(await noteOn(body)).toBe(note);
  });
});
