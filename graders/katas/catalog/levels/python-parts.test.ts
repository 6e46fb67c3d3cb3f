import { expect, test } from "vitest";
import {
  lacksLevel,
  pythonAdditions,
  pythonLevelExamples,
  pythonStubAtLevel,
} from "./python-parts.ts";

const LEVEL = { title: "", task: "", rules: [], properties: [] };
const LEVELS = [
  { ...LEVEL, methods: [], examples: ["gets a key's value"] },
  { ...LEVEL, methods: ["Entry", "Store.constructor", "Store.lastEntry"], examples: ["lists"] },
];

const ENTRY = "@dataclass\nclass Entry:\n    key: str";
const INIT = "    def __init__(\n        self,\n    ) -> None: ...";
const GET = '    def get(self) -> str:\n        """Not\nclass Entry: text.\n        """';
const LAST = "    @property\n    def last_entry(self) -> Entry: ...";
const STUB = `${ENTRY}\n\n\nclass Store:\n${INIT}\n\n${GET}\n\n${LAST}\n`;

test("a stub hides the classes and methods of later levels", () => {
  expect(pythonStubAtLevel(STUB, LEVELS, 1)).toBe(`class Store:\n${GET}\n`);
  expect(pythonStubAtLevel(STUB, LEVELS, 2)).toBe(STUB);
});

test("a level adds whole classes, and methods under the name of their class", () => {
  expect(pythonAdditions(STUB, LEVELS, 2)).toBe(
    `${ENTRY}\n\n\nclass Store:  # Add to this class:\n${INIT}\n\n${LAST}`,
  );
});

test("example tests lose later tests and imports, and a class that has no test left", () => {
  const first = "class A(TestCase):\n    def test_gets_a_key_s_value(self): ...\n";
  const second = "class B(TestCase):\n    async def test_lists(self): ...\n";
  const source = `from store import (\n    Entry,\n    Store,\n)\n${first}${second}`;
  expect(pythonLevelExamples(source, LEVELS, 1, 1)).toBe(`from store import Store\n${first}`);
  expect(pythonLevelExamples(source, LEVELS, 2, 2)).toBe(
    `from store import Entry, Store\n${second}`,
  );
});

test("an attempt lacks a level until it has that level's methods", () => {
  expect([GET, LAST].map((code) => lacksLevel(code, LEVELS, 2))).toEqual([true, false]);
});
