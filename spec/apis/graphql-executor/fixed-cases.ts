/** Handwritten cases: invalid operations, and shapes that random cases rarely reach. */
import fc from "fast-check";
import type { Selection } from "../../../katas/apis/graphql-executor/stub.ts";
import { type Case, type FieldCase, type Gives, type Types, field, printable } from "./case.ts";

const USERS: Types = {
  Root: {
    getUser: { type: "A", gives: { object: 1 }, via: "resolver" },
    all: { type: "[A!]", gives: { list: [{ object: 1 }, { object: 2 }] }, via: "resolver" },
    count: { type: "Int", gives: 2, via: "resolver" },
  },
  A: {
    id: { type: "Int!", gives: 123, via: "property" },
    name: { type: "Int", gives: 7, via: "resolver" },
    city: { type: "Int", gives: 8, via: "method" },
    friend: { type: "A", gives: { object: 2 }, via: "resolver" },
  },
};
const query = (...selections: Selection[]): Case =>
  printable({ types: USERS, operation: { kind: "query", selections }, root: "given" });
const id = field("id");
const buried = (leaf: Selection, depth: number): Selection =>
  depth === 0 ? leaf : field("friend", [buried(leaf, depth - 1)]);

export const EXAMPLES: readonly Case[] = [
  query(field("getUser", [id, field("name"), field("city")])),
];

/** Without a root, a field without a resolver is null, and that is not an error. */
export const ROOTLESS: Case = printable({
  types: { Root: { count: { type: "Int", gives: 2, via: "property" } } },
  operation: { kind: "query", selections: [field("count")] },
  root: "null",
});

const clash = (one: Record<string, unknown>, other?: Record<string, unknown>): Case =>
  query(
    field("count", undefined, { args: one }),
    field("count", undefined, other && { args: other }),
  );

/** One defect each, mostly after a field that could run. */
export const INVALID: readonly Case[] = [
  query(field("count"), field("unknown")),
  query(field("count"), field("all", [id, field("friend", [field("unknown")])])),
  query(field("count"), field("count", [id])),
  query(field("count"), field("__typename", [id])),
  query(field("count"), field("getUser")),
  query(field("count"), field("getUser", [id, field("friend")])),
  query(field("getUser", [id]), field("getUser")),
  query(field("count"), field("getUser", [id], { alias: "count" })),
  query(field("getUser", [id, field("name", undefined, { alias: "id" })])),
  query(field("getUser", [id]), field("getUser", [field("name", undefined, { alias: "id" })])),
  query(field("all", [field("friend", [id])]), {
    kind: "fragment",
    on: "Root",
    selections: [field("all", [field("friend", [field("city", undefined, { alias: "id" })])])],
  }),
  query({ kind: "fragment", on: "Root", selections: [field("unknown")] }),
  clash({ n: 1 }, { n: 2 }),
  clash({ n: 1 }),
  clash({ n: null }, {}),
  clash({ n: null }, { n: {} }),
  clash({ n: 1 }, { m: 1 }),
  clash({ n: 1 }, { n: "1" }),
  clash({ n: [1, 2] }, { n: [2, 1] }),
  clash({ n: [] }, { n: {} }),
  clash({ n: [1] }, { n: [1, 2] }),
  clash({ n: { a: { b: 1 } } }, { n: { a: { b: 2 } } }),
  clash({ n: { a: 1 } }, { n: { a: 1, b: 1 } }),
  clash({ n: {} }, { n: null }),
  clash({ n: 1 }, { n: {} }),
  clash({ n: {} }, { n: 1 }),
  clash({ n: { a: 1, b: 1 } }, { n: { a: 1 } }),
  { ...query(field("count")), rootType: "Int" },
  {
    ...query(field("count")),
    rootType: undefined,
    operation: { kind: "mutation", selections: [field("count")] },
  },
  query(
    ...[id, field("name", undefined, { alias: "id" })].map((leaf) =>
      field("getUser", [buried(leaf, 40)]),
    ),
  ),
];

/** Empty lists, and names that every JavaScript object inherits. */
export const ODDLY_INVALID: readonly Case[] = [
  query(),
  query(field("count", [])),
  query(field("count"), field("all", [])),
  query(field("getUser", [id]), field("getUser", [])),
  query(field("count"), field("toString")),
  query(field("count"), field("getUser", [field("__proto__")])),
  clash({ n: 1 }, JSON.parse('{ "__proto__": {} }') as Record<string, unknown>),
  { ...query(field("count")), rootType: "constructor" },
];

const resolver = (type: string, gives: Gives): FieldCase => ({ type, gives, via: "resolver" });
const only = (
  types: Types,
  selections: Selection[],
  kind: "query" | "mutation" = "query",
): fc.Arbitrary<Case> =>
  fc.constant(printable({ types, operation: { kind, selections }, root: "given" }));
const failure: Gives = { fails: "e", isError: true };

/** Each name as a field, as an alias and as a leaf type. */
export const hostileNames = ["__proto__", "constructor", "toString"].flatMap((name) => [
  only({ Root: { [name]: resolver("Int", 1) } }, [field(name), field(name)]),
  only(USERS, [field("count", undefined, { alias: name })]),
  only({ Root: { a: resolver(name, 1) } }, [field("a")]),
]);

const thrownText: Gives = { fails: "e", isError: false };
export const thrownTexts = [thrownText, { after: 1, gives: thrownText }].map((gives) =>
  only({ Root: { a: resolver("Int", gives) } }, [field("a")]),
);

/** One field fails at once and its sibling later, in either order. */
export function mixedFailures(kind: "query" | "mutation"): fc.Arbitrary<Case>[] {
  return ["Int!", "Int"].flatMap((type) => {
    const types = {
      Root: { a: resolver("A", { object: 1 }), b: resolver("Int", 1) },
      A: { late: resolver(type, { after: 2, gives: failure }), now: resolver("Int!", null) },
    };
    const siblings = [field("late"), field("now")];
    return [siblings, siblings.toReversed()].map((below) =>
      only(types, [field("a", below), field("b")], kind),
    );
  });
}

/** Two selections on a list of lists, and two whose args differ only in key order. */
export const rareMerges = [
  only({ ...USERS, Root: { grid: resolver("[[A]]", { list: [{ list: [{ object: 1 }] }] }) } }, [
    field("grid", [id]),
    field("grid", [field("name")]),
  ]),
  fc.constant(clash({ x: 1, y: [2] }, { y: [2], x: 1 })),
];

/** The same operation against two schemas. */
export const twoSchemas = [1, 2].map((n) =>
  only({ Root: { a: resolver("Int", n) } }, [field("a")]),
);

/** A slow field before one that throws, at the root and in a slow and a fast list item. */
export const slowSiblings = (["query", "mutation"] as const).map((kind) => {
  const fields = {
    slow: resolver("Int", { after: 2, gives: 1 }),
    throws: resolver("Int", failure),
  };
  const all = resolver("[A]", { list: [{ after: 1, gives: { object: 1 } }, { object: 2 }] });
  const siblings = [field("slow"), field("throws")];
  return only({ Root: { ...fields, all }, A: fields }, [...siblings, field("all", siblings)], kind);
});

const many = Array.from({ length: 320 }, (_, i) => i);
const friends = (depth: number): Selection[] =>
  depth === 0 ? [id] : [field("friend", friends(depth - 1))];

/** A long list, many aliases, and deep nesting. */
export const largeCases = [
  only({ Root: { a: resolver("[Int]", { list: many }) } }, [field("a")]),
  only(
    USERS,
    many.map((i) => field("count", undefined, { alias: `c${i}` })),
  ),
  only(USERS, [field("getUser", friends(40))]),
];

export const manyErrors = only({ Root: { a: resolver("[[Int]]", { list: many }) } }, [field("a")]);

/** A number where a list is due, with a nullable and a non-null type. */
export const notLists = ["[Int]", "[Int]!"].map((type) =>
  only({ Root: { a: resolver(type, 1) } }, [field("a")]),
);
