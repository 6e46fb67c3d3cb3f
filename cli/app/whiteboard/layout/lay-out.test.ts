import fc from "fast-check";
import { expect, test } from "vitest";
import type { Positions } from "../../../../graders/designs/index.ts";
import { BOX, boxHeight } from "./box-size.ts";
import { type Graph, layOut } from "./lay-out.ts";
import { BOX_KINDS } from "../../../../graders/designs/task/capacities.ts";
import { BLANK_ROUND, shortenerSheet } from "../../../../graders/fixtures/round-sheets.ts";
import { addBox } from "../../../../graders/designs/sheet/edit/edit-boxes.ts";
import { readPositions } from "../../../../graders/designs/sheet/edit/positions.ts";
import { readBoard } from "../../../../graders/designs/sheet/edit/read-board.ts";
import { keepingPlaces, layoutOf } from "./keep-places.ts";

const NAMES = ["constructor", "__proto__", "a", "b", "c", "d", "e", "f"];
const name = fc.constantFrom(...NAMES);

function overlaps(positions: Positions): boolean {
  return [...positions.values()].some((a, at, all) =>
    all
      .slice(at + 1)
      .some((b) => Math.abs(a.x - b.x) < BOX.width && Math.abs(a.y - b.y) < BOX.height),
  );
}

const CANVAS = { width: 800, height: 500 };

function graphWith(names: readonly string[], links: Graph["links"] = []): Graph {
  return { boxes: names.map((it) => ({ name: it, height: BOX.height, isClient: false })), links };
}

test("in any series of designs, no box covers another of the same design", () => {
  const links = fc.array(fc.record({ from: name, to: name }), { maxLength: 12 });
  const graph = fc.tuple(fc.subarray(NAMES), links).map((it) => graphWith(...it));
  fc.assert(
    fc.property(fc.array(graph, { maxLength: 40 }), (graphs) => {
      const positions = layOut(graphs, CANVAS);
      for (const { boxes } of graphs)
        expect(overlaps(new Map(boxes.map((it) => [it.name, positions.get(it.name)!])))).toBe(
          false,
        );
    }),
    { numRuns: 15, seed: 20260101 },
  );
});

test("boxes that never meet share seats, so that any number of them fits", () => {
  const graphs = Array.from({ length: 25 }, (_, at) => graphWith([...NAMES, `Fix ${at}`]));
  for (const { x, y } of layOut(graphs, CANVAS).values()) {
    expect(x).toBeLessThan(CANVAS.width);
    expect(y).toBeLessThan(CANVAS.height);
  }
});

test("the first of several designs reads from the top down, in the middle of the board", () => {
  const chain = ["a", "b", "c", "d"];
  const links = chain.slice(1).map((to, at) => ({ from: chain[at]!, to }));
  const later = ["e", "f", "g", "h", "i", "j"];
  const grown = graphWith(
    [...chain, ...later],
    [...links, ...later.map((to, at) => ({ from: chain[2 + (at % 2)]!, to }))],
  );
  const withClient = (graph: Graph): Graph => ({
    ...graph,
    boxes: graph.boxes.map((it) => ({ ...it, isClient: it.name === "a" })),
  });
  const positions = layOut([graphWith(chain, links), grown].map(withClient), CANVAS);
  const ys = chain.map((it) => positions.get(it)!.y);
  expect(ys).toEqual([...new Set(ys)].toSorted((a, b) => a - b));
  const xs = [...positions.values()].map(({ x }) => x);
  for (const it of chain)
    expect([Math.min(...xs), Math.max(...xs)]).not.toContain(positions.get(it)!.x);
});

test("a long name makes its box taller", () => {
  const names = ["Booking service", "Notification delivery", "x".repeat(40)];
  expect(names.map(boxHeight)).toEqual([60, 77, 94]);
});

const shown = (text: string): Positions => layoutOf(readBoard(text), readPositions(text));

test.for([BLANK_ROUND, shortenerSheet({})])(
  "a new box moves no other, and covers none (%#)",
  (first) => {
    let text = first;
    for (const [at, kind] of [...BOX_KINDS, ...BOX_KINDS].entries()) {
      const before = [...shown(text)];
      text = keepingPlaces((it) => addBox(it, `Box ${at}`, kind))(text);
      expect([...shown(text)].slice(0, -1)).toEqual(before);
    }
    expect(overlaps(shown(text))).toBe(false);
  },
);

test("a new arrow moves no box, and any other edit writes no positions", () => {
  const text = shortenerSheet({});
  const draw = (it: string): string => it.replace("Web->>Redis", "MySQL->>Redis");
  expect(shown(draw(text))).not.toEqual(shown(text));
  expect(shown(keepingPlaces(draw)(text))).toEqual(shown(text));
  expect(keepingPlaces((it) => `${it}A note.`)(text)).toBe(`${text}A note.`);
});
