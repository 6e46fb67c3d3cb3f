import { expect, test } from "vitest";
import { asks, asksFor, costsPoints, fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy, type Toy, type ToyCase, toySheet } from "../../../fixtures/toy-design.ts";
import { gradeAsking } from "../../../fixtures/design-sheet.ts";

const NEED = { lacks: "it counts no clicks", anyOf: [{ step: "write clicks" }] };
const QUESTION = {
  ask: "How do you count?",
  isVital: true,
  options: [
    { id: "guess", text: "By guessing", consequence: "the count is wrong" },
    { id: "store", text: "In a store", needs: [NEED] },
    { id: "log", text: "From a log", needs: [{ ...NEED, show: "Draw the log." }] },
  ],
};
const WRITE = "API->>DB: write rows";
const COUNT = "API->>DB: write clicks";

const findingsFor = (question: object, toy: Toy) =>
  findingsIn(judgeToy({ task: { questions: { count: question } }, ...toy }), "question.count");

test.each<ToyCase>([
  ["no answer", {}, [asks("not-answered", { lastLetter: "c" })]],
  [
    "a wrong answer",
    { answers: "count: a" },
    [fails("wrong-answer", { consequence: "the count is wrong", isAtStep: false })],
  ],
  [
    "an answer without its step",
    { answers: "count: b", put: `${WRITE} [countStep=none]` },
    [fails("answer-lacks-support", { lacks: NEED.lacks })],
  ],
  [
    "an answer whose step may be undrawn",
    { answers: "count: c", put: `${WRITE} [countStep=none]` },
    [asks("answer-not-shown", { show: "Draw the log." })],
  ],
  [
    "a stored answer that no step shows",
    { answers: "count: b", put: `${WRITE} [countStep=unseen]` },
    [asksFor("countStep", "ask-supporting-step")],
  ],
  [
    "something else",
    { answers: "### count\n- [x] z. Something else." },
    [costsPoints("own-answer")],
  ],
  ["an answer with its step", { answers: "count: b", put: `${WRITE}\n${COUNT}` }, []],
])("a question to tick, with %s", (_, toy, expected) => {
  expect(findingsFor(QUESTION, toy)).toMatchObject(expected);
});

test.each([
  [COUNT, [asksFor("count", "ask-task-question")]],
  [`${COUNT} [count=guess]`, [fails("wrong-answer", { answer: "count=guess", isAtStep: true })]],
  [`${COUNT} [count=store]`, []],
  [`${COUNT} [count=something-else]`, [costsPoints("own-answer")]],
  ["", []],
])("a question at the step that counts: %j", (step, expected) => {
  const question = { ...QUESTION, at: [{ step: "write clicks" }] };
  expect(findingsFor(question, { put: `${WRITE}\n${step}` })).toMatchObject(expected);
});

test("a wrong answer only costs points unless the question is vital", () => {
  expect(findingsFor({ ...QUESTION, isVital: false }, { answers: "count: a" })).toMatchObject([
    costsPoints("wrong-answer"),
  ]);
});

test("two ticks choose nothing", () => {
  const verdict = gradeAsking("payments", { questions: "timeout: a, c" }).design;
  expect(findingsIn(verdict, "question.timeout")).toMatchObject([
    asks("several-answers", { letters: ["a", "c"] }),
  ]);
});

test.each([
  ["a", ["answer-lacks-support"]],
  ["d", []],
])("an answer about a cache needs a cache: %s", (letter, rules) => {
  const redirect = `Visitor->>Load balancer: get
    Load balancer->>Web servers: redirect
    Web servers->>URL store: read links
    Web servers-->>Visitor: [ttl=0s] 302
    loop every 10s
      Web servers->>Clicks DB: write clicks
    end`;
  const questions = `expired: ${letter}`;
  const verdict = gradeAsking("url-shortener", { requests: { redirect }, questions }).design;
  expect(findingsIn(verdict, "question.expired").map(({ rule }) => rule)).toEqual(rules);
});

test.each([
  ["api", "createUrl", "POST /urls {originalUrl, expiresAt, stamp} -> 201 {key}", "ask-api-field"],
  ["dataModel", "urls", "urls(key pk, originalUrl, stamp)", "ask-column"],
] as const)(
  "an answer that needs a field asks which one of the %s it is",
  (slot, of, text, rule) => {
    const need = { lacks: "it has no tally", anyOf: [{ field: "tally", of, holds: "the count" }] };
    const options = QUESTION.options.map((option) => ({ ...option, needs: [need] }));
    const toy = { task: { questions: { count: { ...QUESTION, options } } }, answers: "count: b" };
    const title = slot === "api" ? "API" : "Data model";
    const sheet = [`## ${title}`, "```", text, "```", toySheet(toy)].join("\n");
    expect(findingsIn(judgeToy(toy, sheet), "question.count")).toMatchObject([
      asksFor("tally", rule),
    ]);
  },
);

test.each([
  ["write tally", [asksFor("countStep", "ask-supporting-step")]],
  ["write tally [countStep=put.write-tally]", []],
  ["write tally [countStep=put.write-rows]", []],
  ["write tally [countStep=get.read-rows]", [asksFor("countStep", "ask-supporting-step")]],
  ["write tally [countStep=none]", [fails("answer-lacks-support")]],
  ["read tally [countStep=put.read-tally]", [asksFor("countStep", "ask-supporting-step")]],
  ["write outbox [countStep=put.write-outbox]", [asksFor("countStep", "ask-supporting-step")]],
])("an answer whose step may have another name: %s", (step, expected) => {
  const toy = { answers: "count: b", put: `${WRITE}\nAPI->>DB: ${step}` };
  const names = "data: tally holds other";
  expect(findingsFor(QUESTION, { ...toy, names })).toMatchObject(expected);
});

const JOB = { in: "job", step: "read rows", how: "actedOn" };
const CDN = { in: "get", step: "read rows", via: ["cdn"] };

test.each([
  [JOB, { job: "Worker->>DB: read rows" }, false],
  [JOB, { job: "Worker->>API: look\nAPI->>DB: read rows" }, false],
  [JOB, { job: "Worker->>DB: read rows\nWorker->>DB: write rows" }, true],
  [JOB, { job: "Worker->>DB: read rows\nWorker->>API: run it again" }, true],
  [CDN, {}, false],
  [CDN, { get: "Client->>CDN: []\nCDN->>API: get\nAPI->>DB: read rows" }, true],
])("the need %j, in %j", (condition, toy, isMet) => {
  const needs = [{ lacks: "a part", anyOf: [condition] }];
  const options = QUESTION.options.map((option) => ({ ...option, needs }));
  expect(findingsFor({ ...QUESTION, options }, { ...toy, answers: "count: b" })).toMatchObject(
    isMet ? [] : [fails("answer-lacks-support")],
  );
});

test.each([
  ["a kind of box that is absent", { step: "write clicks", at: ["object"] }, WRITE],
  ["a step that must not be there", { step: "write rows", isAbsent: true }, WRITE],
  ["a guard that the step denies", { step: "write rows", how: "guarded" }, `${WRITE} [guard=none]`],
])("nobody can vouch for a need with %s", (_, condition, step) => {
  const needs = [{ lacks: "a part", anyOf: [condition] }];
  const options = QUESTION.options.map((option) => ({ ...option, needs }));
  const toy = { answers: "count: b", put: step, get: "API->>DB: read rows [countStep=unseen]" };
  expect(findingsFor({ ...QUESTION, options }, toy)).toMatchObject([fails("answer-lacks-support")]);
});
