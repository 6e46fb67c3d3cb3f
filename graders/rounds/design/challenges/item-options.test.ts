import { expect, test } from "vitest";
import { loadSystem } from "../../../designs/authoring/open/load-system.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { sheetWith } from "../../../fixtures/played-round.ts";
import { newSession } from "../../../fixtures/typed-session.ts";
import { ownDesign } from "../own-design.ts";
import { roundSheet } from "../round-sheet.ts";
import { viewSheet } from "../sheet-view.ts";
import { itemOptions } from "./item-options.ts";

const SYSTEM = loadSystem(PACKAGE_ROOT, "whatsapp");
const OURS = roundSheet(SYSTEM, sheetWith(SYSTEM, "answer.md")).replace("order: a", "");

/** The first open item of a design, and the answers that the candidate can pick. */
function firstOpen(sheet: string) {
  const design = ownDesign(newSession({}, SYSTEM), viewSheet(sheet))!;
  const entry = design.agenda.find(({ items }) => items.length > 0);
  const item = entry?.items[0];
  return { kind: item?.kind, options: itemOptions({ design, entry, item }) };
}

test.for([
  ["id=counter", "id=uuid", "choose", "next number"],
  ["id=counter", "id=uuid, order=phone-time", "failure", "next number"],
  [/Recipient: push.*/, "Recipient: push [tunnel=socket]", "failure", "stays undelivered"],
  [", onConflict=continue", "", "choose", "goes on"],
] as const)("with %s changed to %j, one pick settles the design", ([from, to, kind, words]) => {
  const open = firstOpen(OURS.replace(from, to));
  expect(open.kind).toBe(kind);
  const picked = open.options.find(({ text }) => text.includes(words))!;
  expect(firstOpen(picked.choose()).kind).toBeUndefined();
});
