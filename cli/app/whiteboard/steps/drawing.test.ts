import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { loadSystem } from "../../../../graders/designs/authoring/open/load-system.ts";
import { gaugeOf } from "../board/gauge.ts";
import { markOf } from "../board/marks.ts";
import { dialectOf } from "../text/dialect.ts";
import { swapSteps } from "../text/move-step.ts";
import { addOpening, openingsFor } from "../text/openings.ts";
import { readBoard } from "../../../../graders/designs/sheet/edit/read-board.ts";
import { canFollowMiss, neededSteps, withoutAdvice, wrongBoxNote } from "./step-offers.ts";
import { endsOf, typedParts } from "../text/typed-parts.ts";

const task = loadSystem(PACKAGE_ROOT, "twitter").design!;
const KINDS = "client cdn balancer service cache sql search object".split(" ");

/** Each box is named after its kind. The request `follow` is left empty. */
function drawn(request: string, lines: readonly string[], from = "service", to = "sql") {
  const boxes = KINDS.map((it) => `| ${it} | ${it} |`).join("\n");
  const body = ["```", "sequenceDiagram", ...lines, "```"].join("\n");
  const text = `## Boxes\n${boxes}\n## Requests\n### ${request}\n${body}\n### follow\n`;
  const board = readBoard(text);
  const diagram = board.diagrams[0]!;
  return { text, board, diagram, count: diagram.steps.length, ends: endsOf(board, { from, to })! };
}

test.each([
  ["post", [], "sql", ["write tweets", "read follows", "write feeds"]],
  ["post", ["service->>sql: write tweets"], "sql", ["read follows", "write feeds"]],
  ["post", [], "cache", ["read follows", "write feeds"]],
  ["post", [], "search", ["write index"]],
  ["search", [], "sql", []],
  ["feed", ["service->>sql: read feeds", "service->>cache: read tweets"], "sql", ["read tweets"]],
])("%s, after %j, still needs from %s: %j", (request, lines, to, steps) => {
  const place = drawn(request, lines, "service", to);
  expect(neededSteps(task, place, place.ends).map(({ step }) => step)).toEqual(steps);
});

test("the menu names the box that data needs, and withholds no step of a right design", () => {
  expect(wrongBoxNote(task, drawn("post", []).ends, "index")).toContain("(Search index)");
  const folder = join(PACKAGE_ROOT, "templates/worksheets/systems");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((it) =>
    /answer\.md|right[/\\]/.test(it),
  );
  const notes = files.flatMap((file) => {
    const { design } = loadSystem(PACKAGE_ROOT, file.split(/[/\\]/)[0]!);
    if (design === undefined) return [];
    const board = readBoard(readFileSync(join(folder, file), "utf8"));
    return board.diagrams
      .flatMap(({ steps }) => steps)
      .flatMap((step) =>
        typedParts(board, design, step)
          .filter(({ operation }) => operation !== "work")
          .map(({ name }) =>
            wrongBoxNote(design, endsOf(board, step)!, name)?.concat(file, step.text),
          ),
      );
  });
  expect(notes.length).toBeGreaterThan(100);
  expect(notes.filter(Boolean)).toEqual([]);
});

test.each([
  ["service->>cache: read media", "service", true],
  ["service->>cache: write media", "service", false],
  ["client->>cdn: read media", "cdn", false],
])("after %s, a miss matters to %s: %s", (line, from, matters) => {
  const place = drawn("view", [line], from, "object");
  expect(canFollowMiss(task, place, place.ends)).toBe(matters);
});

const [A, B, C] = ["service->>sql: a", "service-)cache: b [ttl=1m]", "service->>sql: c"];
test.each([
  [
    [A, B, C],
    [B, A, C],
  ],
  [
    [A, "opt miss", B, C, "end"],
    ["opt miss", B, "end", A, "opt miss", C, "end"],
  ],
  [
    ["loop every 5s", A, "end", B],
    [B, "loop every 5s", A, "end"],
  ],
  [
    ["par", A, "and", B, "end"],
    ["par", A, "and", B, "end"],
  ],
])("moving the first step of %j down gives %j", (before, after) => {
  const { text, diagram } = drawn("post", before);
  expect(swapSteps(text, diagram, 0, dialectOf(task)).replace(/^ +/gm, "")).toBe(
    drawn("post", after).text,
  );
});

test("a request begins like an earlier one, up to its service, under its own name", () => {
  const { text, board } = drawn("post", [
    "client->>balancer: post",
    "balancer->>service: post",
    "service->>sql: write tweets",
  ]);
  const openings = openingsFor(task, board, board.diagrams[1]!);
  expect(openings.map(({ path }) => path)).toEqual(["client → balancer → service"]);
  expect(addOpening(text, task, "follow", openings[0]!)).toContain(
    "client->>balancer: follow\n  balancer->>service: follow\n```",
  );
});

test("a box shows the limit that binds", () => {
  expect(gaugeOf(0.12, 2.85, "pass", false)).toEqual({ share: 2.85, level: "over", limit: "data" });
  expect(gaugeOf(0.7, 0.1, "nothing", true)).toEqual({ share: 0.7, level: "busy", limit: "load" });
  // A cache that is too small only misses more often.
  expect(gaugeOf(0.12, 2.85, "nothing", false).level).toBe("calm");
});

test("a loss of points is not marked as a failure", () => {
  expect(markOf([{ isGate: false }])).toBe("flaw");
  expect(markOf([{ isGate: false }, { isGate: true }], true)).toBe("fault");
});

test("a round's offers do not say when a step must happen", () => {
  const place = drawn("post", []);
  const offers = neededSteps(task, place, place.ends);
  expect(JSON.stringify(offers)).toMatch(/come before.*have to wait/);
  expect(JSON.stringify(withoutAdvice(offers))).not.toMatch(/before|wait/);
});
