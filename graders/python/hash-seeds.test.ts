import { expect, test } from "vitest";
import { bridge, loadModule } from "../fixtures/toy-python.ts";
import { NodeRuntime } from "../kit/sim/node-runtime.ts";
import type { NodeContext } from "../kit/sim/node.ts";
import { COPY_EXPORT } from "../model/copy-export.ts";

const moduleOf = (expression: string) =>
  loadModule(
    `import dataclasses, enum
@dataclasses.dataclass(frozen=True)
class Key:
  part: object
class Color(enum.Enum): RED = 1
AT_BOOT = hash("a")
TABLE = {Key("a"): 1, Color.RED: 2, ("a", b"a"): 3}
def run(): return str(${expression})
class Store:
  def run(self): return run()`,
    [],
    "json",
  );

function inBoots(expression: string, boots: number[]) {
  const module = moduleOf(expression);
  return boots.map((boot) => module[COPY_EXPORT](boot).run());
}

/** The results in the first two boots of two nodes. */
function inNodes(expression: string) {
  const { run } = moduleOf(expression);
  const results: unknown[] = [];
  const createNode = () => (results.push(run()), {});
  for (const node of [new NodeRuntime(0), new NodeRuntime(1)].flatMap((it) => [it, it]))
    expect(node.start(createNode, {}, () => ({}) as NodeContext)).toBeUndefined();
  return results;
}

test.each([
  "hash('a')",
  "hash(b'a')",
  "hash((1, ('a',)))",
  "hash(Key('a'))",
  "hash(frozenset('a'))",
  "hash(Color.RED)",
  "*map(hash, 'a')",
  "AT_BOOT",
])("%s differs between the boots of a system, and is the same in a replay", (expression) => {
  const [first, second, replayed] = inBoots(expression, [0, 1, 0]);
  expect(second).not.toBe(first);
  expect(replayed).toBe(first);
});

test.each(["hash(2**40)", "hash((1, 0.5, None))", "hash(Key(1))"])(
  "%s is the same in every process",
  (expression) => {
    expect(new Set(inBoots(expression, [0, 1])).size).toBe(1);
  },
);

test("each boot of each node has its own hash, and the same one in a replay", () => {
  const hashes = inNodes("hash('a')");
  expect(new Set(hashes).size).toBe(4);
  expect(inNodes("hash('a')")).toEqual(hashes);
});

test("nodes find the keys of a dict that they share", () => {
  const found = inNodes("[TABLE[it] for it in (Key('a'), Color.RED, ('a', b'a'))]");
  expect(new Set(found)).toEqual(new Set(["[1, 2, 3]"]));
});

test("each object that stands for a process keeps its own hash, which a new run repeats", () => {
  const { Store } = moduleOf("hash('a')");
  const [first, second] = [new Store(), new Store()];
  const hashes = [first.run(), second.run(), first.run()];
  expect(hashes[1]).not.toBe(hashes[0]);
  bridge.beginRun();
  expect([hashes[2], new Store().run()]).toEqual([hashes[0], hashes[0]]);
});

test.each([
  ["hash('a')", true],
  ["hash(1)", false],
])("after %s in a process, a failure gets a note: %s", (expression, hasNote) => {
  const { Store } = moduleOf(expression);
  bridge.hiddenCauses.takeNote();
  new Store().run();
  expect(bridge.hiddenCauses.takeNote()?.includes("hash()") ?? false).toBe(hasNote);
});
