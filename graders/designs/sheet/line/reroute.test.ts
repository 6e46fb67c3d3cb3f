import { describe, expect, test } from "vitest";
import { plainArrowsOf, rowsIn } from "../edit/board-contents.ts";
import { moveRow } from "../edit/edit-rows.ts";
import { readBoard } from "../edit/read-board.ts";
import { cacheRow, queueSteps } from "./reroute.ts";
import { isMissBlock } from "../drawing/block-labels.ts";

const BOOKS = { box: "DB", name: "books" };

function sheetWith(...steps: string[]): string {
  const boxes = [
    "User | client",
    "API | service",
    "DB | sql",
    "KV | kv",
    "Redis | cache",
    "Edge | cdn",
    "Log | queue",
  ];
  return [
    "## Boxes\n\n| box | kind |\n| --- | --- |",
    ...boxes.map((it) => `| ${it} |`),
    "\n## Requests\n\n### `get`\n\n```mermaid\nsequenceDiagram\nUser->>API: get",
    ...steps,
    "```\n",
  ].join("\n");
}

function stepsIn(sheet: string): string[] {
  return readBoard(sheet).diagrams[0]!.steps.map(
    ({ from, to, text, frames }) =>
      `${frames.some(isMissBlock) ? "miss " : ""}${from}>${to} ${text}`,
  );
}

test("a moved row takes its steps, its relay and its arrows along", () => {
  const moved = moveRow(sheetWith("API->>DB: write books [ttl=1h]", "DB-)Log: relay"), BOOKS, "KV");
  expect(stepsIn(moved).slice(1)).toEqual(["API>KV write books [ttl=1h]", "KV>Log relay"]);
  expect(rowsIn(readBoard(moved), "DB")).toEqual([]);
  expect(plainArrowsOf(readBoard(moved)).map(({ to }) => to)).not.toContain("DB");
});

test("moving a row splits a transaction with other data", () => {
  const moved = moveRow(sheetWith("API->>DB: write books + write loans"), BOOKS, "KV");
  expect(stepsIn(moved).slice(1)).toEqual(["API>DB write loans", "API>KV write books"]);
});

test.for([
  ["Redis", "API>Redis read books"],
  ["API", "API>API read books"],
  ["Edge", "User>Edge read books"],
] as const)(
  "a row that is cached in %s is read from its store only on a miss",
  ([cache, lookup]) => {
    const steps = stepsIn(cacheRow(sheetWith("API->>DB: read books"), BOOKS, cache));
    expect(steps).toEqual(expect.arrayContaining([lookup, "miss API>DB read books"]));
  },
);

describe.each(["Redis", "API"])("a row that is cached in %s", (cache) => {
  const cached = [`API>${cache} read books`, "miss API>DB read books"];
  const after = (...steps: string[]): string => cacheRow(sheetWith(...steps), BOOKS, cache);

  test.for([
    ["read books + read users", [...cached, "API>DB read users"]],
    ["read users + read books", ["API>DB read users", ...cached]],
  ] as const)("leaves other data outside the miss: %s", ([label, steps]) => {
    expect(stepsIn(after(`API->>DB: ${label}`)).slice(1)).toEqual(steps);
  });

  test("is looked up once before each of its reads", () => {
    const sheet = after("API->>DB: read books", "API->>KV: read pages", "API->>DB: read books");
    expect(stepsIn(sheet).slice(1)).toEqual([...cached, "API>KV read pages", ...cached]);
    expect(cacheRow(sheet, BOOKS, cache)).toBe(sheet);
  });
});

test("a worker takes over a step and the later ones, but not the response", () => {
  const sheet = sheetWith(
    "API->>DB: write books",
    "API->>API: work scan",
    "API->>KV: write pages",
    "API-->>User: 200",
  );
  const diagram = readBoard(sheet).diagrams[0]!;
  expect(stepsIn(queueSteps(sheet, diagram, diagram.steps[2]!)).slice(1)).toEqual([
    "API>DB write books",
    "API>Log send",
    "Log>Worker deliver [ack=after]",
    "Worker>Worker work scan",
    "Worker>KV write pages",
    "API>User 200",
  ]);
});

test.for([
  ["resize image", "Worker"],
  ["[] rank the results", "Worker"],
  ["write counters [route=by:key]", "Worker"],
  ["[route=all] tell the other servers", "API"],
  ["forward to every machine", "API"],
] as const)("behind a queue, the self-step “%s” runs on %s", ([label, box]) => {
  const sheet = sheetWith(`API->>API: ${label}`);
  const diagram = readBoard(sheet).diagrams[0]!;
  expect(stepsIn(queueSteps(sheet, diagram, diagram.steps[1]!)).at(-1)).toBe(
    `Worker>${box} ${label}`,
  );
});
