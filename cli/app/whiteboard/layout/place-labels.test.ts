import { expect, test } from "vitest";
import { placeLabels } from "./place-labels.ts";

test("a label keeps its best spot, unless a box or a label with no other spot needs it", () => {
  const spots = [0, 100, 200].map((y) => ({ x: 90, y }));
  const label = { spots, lines: ["read links"] };
  expect(placeLabels([label], [])).toMatchObject([spots[0]]);
  const [first] = placeLabels([label, { ...label, spots: spots.slice(0, 1) }], [{ x: 0, y: 70 }]);
  expect(first).toMatchObject({ y: 200 });
});
