import fc from "fast-check";
import { expect, test } from "vitest";
import { arrowShape } from "./arrow-shape.ts";
import { BOX, type Layout, layOut, withPinned } from "./lay-out.ts";

const NAMES = ["constructor", "__proto__", "a", "b", "c", "d", "e", "f"];
const name = fc.constantFrom(...NAMES);

function overlaps({ positions }: Layout): boolean {
  return [...positions.values()].some((a, at, all) =>
    all
      .slice(at + 1)
      .some((b) => Math.abs(a.x - b.x) < BOX.width && Math.abs(a.y - b.y) < BOX.height),
  );
}

test("in any graph, a pinned box stays, no box covers another, and every arrow is drawn", () => {
  const links = fc.array(fc.record({ from: name, to: name }), { maxLength: 20 });
  const place = fc.record({ x: fc.nat(600), y: fc.nat(400) });
  fc.assert(
    fc.property(links, name, place, (all, moved, at) => {
      const layout = withPinned(layOut(NAMES, all), new Map([[moved, at]]));
      expect(layout.positions.size).toBe(NAMES.length);
      expect(layout.positions.get(moved)).toEqual(at);
      expect(overlaps(layout)).toBe(false);
      for (const link of all) expect(arrowShape(layout, link)?.line).toMatch(/^M[-\d .Cc]+$/);
    }),
    { numRuns: 40, seed: 20260101 },
  );
});

test("an arrow that skips a row goes around its boxes", () => {
  const links = ["ab", "bc", "ac"].map(([from = "", to = ""]) => ({ from, to }));
  const { positions, waypoints } = layOut(["a", "b", "c"], links);
  const [passing] = waypoints.get("a\nc")!;
  expect(Math.abs(passing!.x - positions.get("b")!.x - BOX.width / 2)).toBeGreaterThan(
    BOX.width / 2,
  );
});
