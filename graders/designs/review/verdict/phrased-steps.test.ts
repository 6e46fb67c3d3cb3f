import { expect, test } from "vitest";
import { withoutValues } from "../../../fixtures/answers-without-values.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { editedSheet } from "../../../fixtures/design-sheet.ts";
import { messageIn, parseMessage } from "../../sheet/drawing/step-label.ts";
import { printPhrases } from "../../sheet/drawing/print-phrase.ts";

import { findSystems } from "../../task/find-systems.ts";
import type { NumberedLine } from "../../text/numbered-line.ts";
import { blueprintFor } from "./blueprint-for.ts";
import { judgeDesign } from "./judge-design.ts";

const OPTIONS = { skipsIncidents: true };
const OFFER = /write assignments \[guard=state.*/;
const CHARGE = /call \[key=row.*/;
const BOOKING = /write trips \[key=caller.*/;

/** Our Uber design with another label on one step. */
function uberWith(old: RegExp, label: string, edition = 4) {
  const [written] = old.exec(
    withoutValues("uber", editedSheet("uber", { edits: [] }).subject.task.answer),
  )!;
  const { subject, sheet } = editedSheet("uber", { edits: [[written, label]] }, edition);
  const { line } = sheet.design.requests
    .flatMap(({ lines }) => lines)
    .find(({ text }) => text.endsWith(label))!;
  const { checks } = judgeDesign(subject, sheet, OPTIONS);
  return {
    hop: blueprintFor(subject, sheet).hops.find((it) => it.line === line),
    rules: checks.flatMap(({ faults }) => faults.map(({ rule }) => rule)),
  };
}

function inPhrases({ line, text }: NumberedLine): NumberedLine {
  if (!/-[>)].*:.*\[\w+=/.test(text)) return { line, text };
  return { line, text: `${text.split(":")[0]}: ${printPhrases(messageIn(text).parts)}` };
}

test.each([...findSystems(PACKAGE_ROOT).keys()])(
  "our %s gets the same verdict in phrases",
  (slug) => {
    const { subject, sheet } = editedSheet(slug, { edits: [] }, 4);
    const requests = sheet.design.requests.map((it) => ({ ...it, lines: it.lines.map(inPhrases) }));
    const design = { ...sheet.design, requests, jobs: sheet.design.jobs.map(inPhrases) };
    const [ours, phrased] = [sheet, { ...sheet, design }].map((it) => {
      const { checks, boxes, credit } = judgeDesign(subject, it, OPTIONS);
      return { checks, boxes, credit };
    });
    expect(design).not.toEqual(sheet.design);
    expect(phrased).toEqual(ours);
  },
);

test.each([3, 4])(
  "a conditional write passes in edition %i, and a separate check fails",
  (edition) => {
    expect(
      uberWith(OFFER, "update assignments only if status is unchanged", edition).rules,
    ).toEqual([]);
    expect(uberWith(OFFER, "update assignments after a separate check", edition).rules).toContain(
      "lost-update",
    );
  },
);

test("a condition needs its column", () => {
  expect(uberWith(OFFER, "update assignments only if mood is unchanged").rules).toContain(
    "attribute-without-column",
  );
});

test.each([
  ["call Payment provider with idempotency key trip_id", CHARGE, "row"],
  ["call with idempotency key id [] the fare", CHARGE, "row"],
  ["write trips with idempotency key id + write outbox", BOOKING, "fresh"],
  ["write trips with idempotency key idempotency_key + write outbox", BOOKING, "caller"],
  ["write trips with idempotency key trip_id + write outbox", BOOKING, "fresh"],
])("the kind of key in %s follows from the tables and the API", (label, old, key) => {
  const { hop, rules } = uberWith(old, label);
  expect(hop?.attributes.key).toBe(key);
  expect(rules).toEqual(key === "fresh" ? ["written-twice"] : []);
});

test.each(["banana", "status", "driverID", "cabID"])("%s is no key for a charge", (name) => {
  expect(uberWith(CHARGE, `call with idempotency key ${name}`).rules).toEqual(["confirm-key"]);
});

test("a write in batches runs on a timer", () => {
  const { hop } = uberWith(/write positions.*/, "write positions in batches every 0.5s");
  expect(hop).toMatchObject({ everySeconds: 0.5, isBeforeReply: false });
});

test("a common term is asked about, and is not read", () => {
  expect(uberWith(OFFER, "update drivers using CAS").rules).toContain("confirm-step");
});

test("a phrase that was a comment in an older edition cannot fail a design there", () => {
  const [old, label] = [/Trip service: accept$/m, "Trip service: call after 1h"];
  expect(uberWith(old, label, 3).rules).toEqual([]);
  expect(uberWith(old, label, 5).rules).not.toEqual([]);
});

test.each([
  ["", []],
  [" in nonce", [["column", "nonce"]]],
])("a guard's column is not read as the column of the client's key%s", (place, columns) => {
  const label = `write trips only if status is unchanged, with the client's idempotency key${place}`;
  expect(parseMessage(label).parts[0]?.pairs).toEqual([
    ["guard", "state"],
    ["key", "caller"],
    ...columns,
  ]);
});

test.each([
  ["only if status is free", true],
  ["only when the status is still available", true],
  ["where status = 'free'", true],
  ["set status = 'offered' where status = 'free'", true],
  ["set status = 'free' where status = 'free'", false],
  ["set status = 'offered' where driverID = ?", false],
  ["not only if status is free", false],
  ["only if status is free or taken", false],
  ["[] only if status is free", false],
])("whether `update assignments %s` passes: %s", (condition, passes) => {
  expect(uberWith(OFFER, `update assignments ${condition}`).rules.length === 0).toBe(passes);
});
