import { expect, test } from "vitest";
import { formatOf } from "../../../worksheets/format-of.ts";
import { FORMATS } from "../../../worksheets/verify-definition.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { loadSystem } from "../open/load-system.ts";
import { passingEdits } from "./passing-edits.ts";

test("an edit is listed only once the definition no longer checks it", () => {
  const system = loadSystem(PACKAGE_ROOT, "hotel-booking");
  const task = system.design!;
  const listsCall = (design: typeof task) =>
    passingEdits("hotel-booking.json", { ...system, design }, design, formatOf(task), FORMATS).some(
      ({ line }) => task.answer.split("\n")[line - 1]!.includes("call [key=row"),
    );
  expect(listsCall(task)).toBe(false);
  expect(listsCall({ ...task, provider: { ...task.provider!, once: undefined } })).toBe(true);
});
