import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../fixtures/folder-with.ts";
import type { Kata } from "../../model/kata.ts";
import type { PythonInterface } from "../../model/python-interface.ts";
import { pythonProse } from "../../model/python-prose.ts";
import { generatedPythonFiles, generatePort } from "./generate-port.ts";
import { javascriptWording } from "./javascript-wording.ts";

const STUB = `
export interface ShelfOptions {
  /** Or \`Infinity\`. */
  readonly maxItems?: number;
}
export interface Item {
  readonly note?: string | null;
  readonly itemId: bigint;
}
export class FullError extends Error {
  override readonly name = "FullError";
  readonly maxItems: number;
  constructor(maxItems: number) {
    super(\`full at \${maxItems}\`);
  }
}
export class Shelf {
  get size(): number {}
  constructor(options: ShelfOptions) {}
  list(from: "top" | "end"): Promise<Item[]> {}
}`;

const STATEMENT = `# Shelf

\`\`\`ts
new Shelf({});
\`\`\`

## Contract

1. A bad \`maxItems\` or \`from\` throws a \`RangeError\` ([S1](../../RULES.md)). Use a safe
   integer.

## Left to you

- The order.
`;

const generate = (yaml = "", stub = STUB): ReturnType<typeof generatePort> =>
  generatePort(stub, STATEMENT, yaml);
const described = JSON.parse(generate().interface) as PythonInterface;

test.each([
  "from kata_kit import MISSING, Missing\n",
  "    item_id: int\n    note: str | None | Missing = MISSING\n",
  'super().__init__(f"full at {max_items}")\n        self.max_items = max_items\n',
  "class Shelf:\n    def __init__(self, *, max_items: int | None = None) -> None:",
  "max_items: Or `math.inf`.",
  '@property\n    def size(self) -> int:\n        raise NotImplementedError("Shelf.size")',
  'async def list(self, from_: Literal["top", "end"]) -> builtins.list[Item]:',
])("with empty settings, the stub has %j", (code) => {
  expect(generate().stub).toContain(code);
});

test("the interface has TypeScript's names, options as keywords and base types for literals", () => {
  expect(Object.keys(described.types)).toEqual(["FullError", "Item", "Shelf"]);
  const params = [{ name: "from", type: "string" }];
  const returns = { promise: { list: { named: "Item" } } };
  expect(described.types["Shelf"]).toMatchObject({
    init: { params: [], keywords: [{ name: "maxItems", type: "int", optional: true }] },
    members: [{ name: "size", type: "int" }, { type: { function: { params, returns } } }],
  });
});

test("settings reach the stub and the statement", () => {
  const { stub, statement } = generate(`
    floats: [Shelf.max_items]
    defaults: { max_items: math.inf }
    renames: { from_: side }
    example: Shelf()
    replace: { a safe integer: an integer }
    notJudged: { copies: Items are frozen. }`);
  expect(stub).toContain("import math\n");
  expect(stub).toContain("max_items: float = math.inf");
  expect(stub).toContain("(self, max_items: int)");
  expect(statement).toContain("```python\nShelf()\n```");
  expect(statement).toContain(
    "1. A bad `max_items` or `side` raises a `ValueError` ([S1](../../../RULES.md)). Use an integer.",
  );
  expect(statement).toContain('- Not judged in Python: "copies". Items are frozen.');
  expect(javascriptWording(statement + stub)).toEqual([]);
});

test("an example that is still TypeScript is found", () => {
  expect(javascriptWording(generate().statement).map(({ line }) => line)).toEqual([3, 4]);
});

test.each([
  ["float: [size]", STUB, 'Unrecognized key: "float"'],
  ["floats: [sizes]", STUB, 'match nothing: "floats: sizes"'],
  ["replace: { gone: here }", STUB, 'match nothing: "replace: gone"'],
  ["", "export function f(): { a: string } {}", "The record at f needs a class name"],
  ["", "export type Tree = string | Tree[];", "The type Tree contains itself"],
  ["", "export const MAX: number = Math.PI;", "The constant MAX needs a Python value"],
  ["names: { f: Box }", "export function f<T>(): { a: T } {}", "no form for `{ a: T }`"],
  ["", "export function f(a: Set<string>): void {}", "no form for `Set<string>` at f.a"],
])("refuses what it cannot generate: %s (%#)", (yaml, stub, message) => {
  expect(() => generate(yaml, stub)).toThrow(message);
});

test.each([
  ["It resolves with `null` or `undefined`.", "It returns `None`."],
  ["It may throw or reject.", "It may raise."],
  ["It rejects a request, and throws it away.", "It rejects a request, and throws it away."],
  ['`has("null") === true`', '`has("null") == True`'],
  ["`add({ itemId: 1 })`", "`add(Item(item_id=1))`"],
  ["`new Shelf({ maxItems: 2 })`", "`Shelf(max_items=2)`"],
  ["`${itemId}/do`", '`f"{item_id}/do"`'],
])("prose: %s", (typescript, python) => {
  expect(pythonProse(typescript, described)).toBe(python);
});

const VARIED = `import type { NodeContext } from "kata/kit";
export function f(ctx: NodeContext, a: readonly string[], b: () => Promise<number>, c: Record<string, number>): Promise<void> {}`;
const hintsIn = (json: string) => [...json.matchAll(/"hint":"(\w+)"/g)].map(([, hint]) => hint);

test.each([
  ["", ["Sequence", "Awaitable"]],
  ['types: { a: "list[str]", b: Any, c: "Mapping[str, int]" }', ["Mapping"]],
])("with %j, only what the stub's hints allow is varied", (yaml, hints) => {
  expect(hintsIn(generate(yaml, VARIED).interface)).toEqual(hints);
});

test("the statement states the forms and the hash of each process", () => {
  const { statement } = generatePort(VARIED, "# F\n\n## Interface\n\n", "");
  expect(statement).toContain("A `Sequence` that you get may be a list or a tuple.");
  expect(statement).toContain("Each boot of a node stands for a new process");
});

test("version 1 has none of that, and stays the version of a kata with nothing to vary", () => {
  const first = generatePort(VARIED, "# F\n\n## Interface\n\n", "", 1);
  expect(first.interface + first.statement).not.toMatch(/hint|process|specVersion/);
  const plain = "export function f(a: string[]): void {}";
  expect(generate("", plain).interface).not.toContain("specVersion");
  expect(generate("specVersion: 3", plain).interface).toContain('"specVersion": 3');
  expect(generate("", VARIED).interface).toContain('"specVersion": 2');
});

test.each([
  ["", true],
  ["specVersion: 2", false],
])("with %j, a pack's port of version 1 is still up to date: %s", (yaml, isUpToDate) => {
  const released = generatePort(VARIED, STATEMENT, "", 1).interface;
  const dir = folderWith({
    "stub.ts": VARIED,
    "README.md": STATEMENT,
    "python/python.yaml": yaml,
    "python/interface.json": released,
  });
  const [stub, statement] = [join(dir, "stub.ts"), join(dir, "README.md")];
  const kata = { paths: { kataDir: dir, solutionDir: dir, stub, statement } } as Kata;
  expect([...generatedPythonFiles(kata).values()].includes(released)).toBe(isUpToDate);
});
