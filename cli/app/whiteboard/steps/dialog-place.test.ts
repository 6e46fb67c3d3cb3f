import { expect, test } from "vitest";
import { dialogPlace } from "./dialog-place.ts";

test("an arrow's menu is beside its box, unless it would cover another", () => {
  const [dialog, screen] = [
    { width: 390, height: 300 },
    { width: 1440, height: 900 },
  ];
  const canvas = { x: 170, y: 140, width: 865, height: 700 };
  const target = { x: 200, y: 400, width: 144, height: 60 };
  expect(dialogPlace(dialog, target, [target], canvas, screen)).toEqual({ x: 354, y: 400 });
  const next = { ...target, x: 420 };
  expect(dialogPlace(dialog, target, [target, next], canvas, screen).x).toBeGreaterThan(
    canvas.x + canvas.width,
  );
});
