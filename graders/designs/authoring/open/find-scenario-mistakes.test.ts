import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { findSystem } from "./open-system.ts";
import { readSystem } from "./read-system.ts";

const OURS = findSystem(PACKAGE_ROOT, "ticket-booking");

/** Opens a copy of ticket booking, after replacing text in its JSON, which has no spaces between keys and values. */
function openEdited(from: string | RegExp, to: string): void {
  const folder = mkdtempSync(join(tmpdir(), "kata-scenarios-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "ticket-booking.json");
  mkdirSync(join(folder, "ticket-booking"));
  copyFileSync(OURS.replace(/\.json$/, "/answer.md"), join(folder, "ticket-booking/answer.md"));
  writeFileSync(file, JSON.stringify(JSON.parse(readFileSync(OURS, "utf8"))).replace(from, to));
  readSystem(file);
}

test("our own scenarios have no mistake", () => {
  expect(() => openEdited("", "")).not.toThrow();
});

test.each<[string | RegExp, string, string]>([
  [/"scenarioSetup":.*?"rowsFor":\[.*?\]\},?/, '"peak":5,', "needs design.scenarioSetup"],
  ['"id":"duringHold"', '"id":"sameMoment"', 'two scenarios have the ID "sameMoment"'],
  ['"call":"reserve"', '"call":"map"', '"map" is not a request in scenarioSetup'],
  ['"with":{"seatId"', '"with":{"seat"', '"seat" is not an input of reserve'],
  ['"onlyWith":"seatIds"', '"onlyWith":"rows"', '"rows" is not an input'],
  ['"of":[{"by":"Ben"}]', '"of":[{"by":"Bob"}]', '{"by":"Bob"} matches no call'],
  ['"listOf":"seatId"', '"listOf":"seatIds"', '"seatIds" is not an input that is not a list'],
  ['"returnedBy":"reserve"', '"returnedBy":"hold"', '"hold" is not a request in scenarioSetup'],
  ['"follows":"reserve"', '"follows":"join"', '"join" is not a request in scenarioSetup'],
  ['"inputs":["eventId"', '"inputs":["showId"', '"showId" is not an input'],
  ['"rowsFor":["eventId"', '"rowsFor":["showId"', 'rowsFor: "showId" is not an input'],
  ['"buy":{"inputs"', '"pay":{"inputs"', '"pay" is not a request.'],
  ['"formula":"holdTime"', '"formula":"leaseTime"', 'formula: "leaseTime"'],
  ['"wait":"minute"', '"wait":"leaseTime"', 'wait: "leaseTime"'],
  ['"wait":"20 * second"', '"wait":"leaseTime"', 'wait: "leaseTime"'],
])("a definition with %s replaced by %s does not open", (from, to, message) => {
  expect(() => openEdited(from, to)).toThrow(message);
});
