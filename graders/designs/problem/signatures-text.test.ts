import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { renderBlank } from "../../worksheets/render-markdown.ts";
import { loadSystem } from "../authoring/open/load-system.ts";
import { parseWorksheet } from "../syntax/document/parse-worksheet.ts";
import { createVariant } from "./variant.ts";

const blankOf = (slug: string) => renderBlank(createVariant(loadSystem(PACKAGE_ROOT, slug)));

test("a worksheet lists the requests that run, and says what each input is", () => {
  const blank = blankOf("ticket-booking");
  expect(blank).toContain("- `reserve(:eventId, :seatId, :seatIds, :userId, :holdId, :holdTime)`");
  expect(blank).toContain("`:userId` is the fan.");
});

test("the example of a starting row is not read as the user's own", () => {
  const blank = blankOf("ticket-booking");
  expect(blank).toContain("`start: ");
  expect(parseWorksheet(blank).design?.setup).toBeUndefined();
});

test("a problem without scenarios says nothing about them", () => {
  expect(blankOf("twitter")).not.toMatch(/Requests that kata runs|`start: /);
});
