import { expect, test } from "vitest";
import { editedSheet } from "../../../fixtures/design-sheet.ts";
import { withOwnNames } from "../../../fixtures/own-names.ts";
import { designsOf } from "../../../fixtures/perfect-user.ts";
import { withSizes } from "../../authoring/verify/design-file.ts";
import { dataLine, OTHER_DATA } from "../../model/own-names.ts";
import { blueprintFor } from "./blueprint-for.ts";
import { askAboutGuessedNames } from "./guessed-names.ts";
import { judgeDesign } from "./judge-design.ts";

/** Gives the data other names, and answers truthfully what they hold as far as the choices allow. */
function outcomeOf(slug: string, names: Record<string, string>, wrongDesign?: string) {
  const { subject, sheet: ours } = editedSheet(slug, { wrongDesign, edits: [] });
  let sheet = withOwnNames(ours, names);
  const asked: string[] = [];
  for (;;) {
    const { questions, missedGates } = judgeDesign(subject, sheet, { skipsIncidents: true });
    const question = questions.find((it) => it.rule === "ask-data");
    if (question === undefined || asked.includes(question.params.name))
      return { asked, missedGates };
    const { name } = question.params;
    const truth = question.choices.find(({ answer }) => names[answer] === name);
    const answer = { line: 1, text: dataLine(name, truth?.answer ?? OTHER_DATA) };
    sheet = { ...sheet, design: { ...sheet.design, boxes: [...sheet.design.boxes, answer] } };
    asked.push(name);
  }
}

test.for([
  ["proximity-service", { index: "geohashes" }],
  ["recommendations", { candidates: "embeddings", history: "watch_history" }],
] as const)("names that mislead kata do not fail our design for %s", ([slug, names]) => {
  const { asked, missedGates } = outcomeOf(slug, names);
  expect(asked).not.toEqual([]);
  expect(missedGates).toEqual([]);
});

test.for(["positions", "assignments"])("a row named after an entity can hold the %s", (data) => {
  const { subject, sheet } = editedSheet("uber", { edits: [] });
  const names = { assignments: "driver_status", [data]: "drivers" };
  const { ownNames } = blueprintFor(subject, withOwnNames(sheet, names)).design;
  expect(ownNames?.all).toContainEqual(expect.objectContaining({ name: "drivers", data }));
});

test("a name that nothing fits does not let a design with a race pass", () => {
  expect(outcomeOf("proximity-service", { ratings: "avg_stars" }, "lost-rating")).toEqual({
    asked: [],
    missedGates: ["request.review"],
  });
});

test("a name that is only used like a helper earns no credit for that helper unasked", () => {
  expect(outcomeOf("hotel-booking", { availability: "search_logs" })).toEqual({
    asked: ["search_logs"],
    missedGates: [],
  });
});

test("a record of attempts is not taken for data that the design does without", () => {
  const { subject, sheet } = designsOf("twitter").others.find(({ name }) =>
    name.includes("pull-from-cache"),
  )!;
  expect(judgeDesign(subject, withSizes(subject, sheet)).questions).toEqual([]);
});

test("no other reading is calculated while a request has no steps", () => {
  const { subject, sheet: ours } = editedSheet("proximity-service", { edits: [] });
  const whole = withOwnNames(ours, { index: "geohashes" });
  const readings = (sheet: typeof whole): number => {
    let count = 0;
    const verdict = judgeDesign(subject, sheet, { skipsIncidents: true, trustsGuesses: true });
    askAboutGuessedNames(blueprintFor(subject, sheet), sheet, verdict, () => {
      count += 1;
      return verdict;
    });
    return count;
  };
  const requests = whole.design.requests.filter(({ name }) => name !== "edit");
  expect(readings(whole)).toBeGreaterThan(0);
  expect(readings({ ...whole, design: { ...whole.design, requests } })).toBe(0);
});

/** Our crawler, which also writes `count` names that fit nothing but may each be its frontier. */
function withUnmatchedNames(count: number, wrongDesign?: string) {
  const { subject, sheet: ours } = editedSheet("web-crawler", { wrongDesign, edits: [] });
  const names = Array.from({ length: count }, (_, at) => `zork${at}`);
  const requests = ours.design.requests.map((request) => {
    const lines = request.lines.flatMap((it) =>
      it.text.includes(": write crawls")
        ? [it, ...names.map((name) => ({ ...it, text: it.text.replace(/crawls.*/, name) }))]
        : it,
    );
    return { ...request, lines };
  });
  const sheet = { ...ours, design: { ...ours.design, requests } };
  const verdict = judgeDesign(subject, sheet, { skipsIncidents: true, trustsGuesses: true });
  let grades = 0;
  const checks = askAboutGuessedNames(blueprintFor(subject, sheet), sheet, verdict, () => {
    grades += 1;
    return verdict;
  });
  const asks = checks.filter(({ faults }) => faults.some(({ rule }) => rule === "ask-data"));
  return { fails: verdict.missedGates, grades, asks: asks.map(({ id }) => id) };
}

test("with many doubtful names, a passing design is asked about them and not graded again", () => {
  const few = withUnmatchedNames(4);
  expect(few.grades).toBeGreaterThanOrEqual(4);
  expect(few.asks).toEqual([]);
  expect(withUnmatchedNames(40)).toEqual({ fails: [], grades: 0, asks: ["request.seed"] });
});

test("with many doubtful names, a failure becomes a question without another grade", () => {
  const { fails, grades, asks } = withUnmatchedNames(40, "rules-after-fetch");
  expect(fails).not.toEqual([]);
  expect({ grades, asks }).toEqual({ grades: 0, asks: fails });
});
