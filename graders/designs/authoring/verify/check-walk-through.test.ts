import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { renderBlank } from "../../../worksheets/render-markdown.ts";
import { SCAFFOLD_WALK_THROUGH, scaffoldSystem } from "../../../fixtures/scaffold-system.ts";
import { checkWalkThrough } from "./check-walk-through.ts";

const script = readFileSync(SCAFFOLD_WALK_THROUGH, "utf8");
const system = scaffoldSystem();
const check = (text: string) =>
  checkWalkThrough(text, system, renderBlank, ({ heading }) => heading !== "Nothing");

test("the scaffold's walk-through passes, also as Windows saves it", () => {
  expect(check(script.replaceAll("\n", "\r\n"))).toEqual([]);
});

/** Applies all changes at once, and returns those whose expected problem is not reported at the expected line. */
function unreported(changes: [from: string, to: string, line: string, says: RegExp][]) {
  const text = changes.reduce((it, [from, to]) => it.replace(from, to), script);
  const lines = text.split("\n");
  const found = check(text);
  const messagesAt = (start: string) =>
    found.flatMap(({ line, message }) => (lines[line - 1]?.startsWith(start) ? message : []));
  return changes.filter(([, , line, says]) => !says.test(messagesAt(line).join("\n")));
}

test("a claim that kata does not compute is reported at its line", () => {
  const missed = unreported([
    [
      "at: write notes",
      "at: Client",
      "at: Client",
      /not at the place.*It fails at ".*write notes.*retry/,
    ],
    ["key=lookup", "key=caller", "fails: retry", /does not fail the check retry/],
    [
      "fails: peak\nbox: Notes DB [replicas=6]",
      "result: works\nbox: Notes DB [replicas=6]",
      "result: works",
      /said to work.*store-full/,
    ],
    [
      "fails: crash\n\n```diff save\n-API servers->>Kafka: send\n+API servers->>Kafka: send [fail=retry]\n```",
      "result: dearer\nours: save\nbox: Indexer [machines=4]",
      "result: dearer",
      /not clearly dearer/,
    ],
    ["{{full Notes DB}}", "{{full Photos DB}}", "Each replica", /is not a placeholder/],
    [
      "lesson: messaging/Queues",
      "lesson: messaging/Nothing\nkata: lru",
      "lesson: messaging/N",
      /No lesson/,
    ],
    ["| Kafka ", "| Queue ", "## Where we end", /real product for: Kafka/],
    ["**Staff:**", "Staff:", "## What is expected", /Staff/],
  ]);
  expect(missed).toEqual([]);
});

test("the start must carry its load, and the end must be the answer", () => {
  const missed = unreported([
    ["set: dau=10K\n\nWith", "With", "## Start", /said to work.*store-full/],
    [
      "key=userID",
      "key=noteID",
      "## Where we end",
      /differs from answer.md in: Notes DB.*\n.*still has findings/,
    ],
    ["fails: request.save\nlesson", "lesson", "at: write index", /about the bill/],
    [
      "fails: crash\n\n```diff save\n-API servers->>Kafka: send\n+API servers->>Kafka: send [fail=retry]\n```",
      "result: slower\nours: save\nbox: Indexer [machines=4]",
      "result: slower",
      /No request is clearly slower/,
    ],
    ["at: Kafka: send", "at: save", "at: save", /single step/],
  ]);
  expect(missed).toEqual([]);
});

test("a file that cannot be played names each line at fault", () => {
  const missed = unreported([
    ["set: dau=10K", "set: users=10K", "set: users", /one of these assumptions/],
    ["[replicas=6]", "[disks=6]", "box: Notes DB [disks", /no setting "disks"/],
    [
      "-API servers->>Search index: write index",
      "-API servers->>Search index: write words",
      "-API servers->>Search index: write words",
      /no such lines/,
    ],
    ["ours: list", "ours: lists", "ours: lists", /has no box, request, job or table "lists"/],
    ["result: kept\nours: save", "result: best\nours: save", "result: best", /A fix needs/],
    [
      "+API servers->>Notes DB: read notes",
      "+API servers->>Memo DB: read notes",
      "+API servers->>Memo DB",
      /Declare the box "Memo DB"/,
    ],
  ]);
  expect(missed).toEqual([]);
  expect(check("").at(0)?.message).toMatch(/has a start/);
});

test("too few stages, and a request that lacks a step, are reported before any outcome", () => {
  const short = script.replace(/## A server dies[^]*?(?=## Where we end)/, "");
  const messages = check(short.replace("+API servers->>Notes DB: write notes [key=lookup]\n", ""));
  expect(messages.map(({ message }) => message)).toEqual([
    "A walk-through has 4 to 6 stages, and this one has 3.",
    "The request save lacks these steps: write notes.",
  ]);
});

test("a wrong rule is told apart from a failure that the kept fix shares", () => {
  const missed = unreported([
    [
      "fails: retry",
      "fails: retry\nrule: called-twice",
      "rule: called",
      /check retry, but not by the rule called-twice.*written-twice/,
    ],
    ["shards=auto", "shards=1", "fails: peak", /but so does the kept fix.*Both have: peak/],
  ]);
  expect(missed).toEqual([]);
});

test("an ID that is malformed, repeated, reserved or out of place is reported at its line", () => {
  const missed = unreported([
    ["id: look-first", "id: Look first", "id: Look", /lower-case letters/],
    ["id: search-down", "id: years", "id: years", /“The years go by” has this ID too/],
    ["id: shards", "id: shards\nid: more", "id: more", /only one line/],
    ["id: outbox", "id: retry", "id: retry", /“Retry the send” has this ID too/],
    ["id: server-dies", "id: end", "id: end", /kata uses the ID/],
    ["## Where we end\n", "## Where we end\nid: last\n", "id: last", /Only a stage or a fix/],
  ]);
  expect(missed).toEqual([]);
});

test("a walk-through without IDs passes, with remarks that give the IDs of its headings", () => {
  const remarks = check(script.replace(/^id: .*\n/gm, ""));
  expect(remarks.map(({ isRemark }) => isRemark)).toEqual(Array(12).fill(true));
  expect(remarks.slice(0, 2).map(({ message }) => message)).toEqual([
    'Add the line "id: an-answer-gets-lost" below this heading.',
    'Add the line "id: look-for-the-note-first" below this heading.',
  ]);
});

const QUEUES = "+API server: queues the note, and answers @ Kafka: send";

test.for([
  [QUEUES, `${QUEUES} | saves = 'failing'`, /said to work, but its script goes wrong/],
  [QUEUES, `${QUEUES}\n+never: index == 'up' | Up.`, /held to the same lines/],
  [QUEUES, `${QUEUES} | savse = 'failing'`, /"savse" is not shared/],
  [QUEUES, [QUEUES, "```", "```script", "+A: idles"].join("\n"), /does not run this/],
  ["## Where we end", "## Where we end\n```script\nA: idles\n```", /does not run this/],
  ["@ Kafka: send", "@ Kafka: sned", /no box and no step/],
  ["| index = 'down'", "| index = 'slow'", /no order of its steps does/],
  ["id: retry\nfails: crash", "id: retry\nfails: script", /needs a block/],
  ["id: years", "id: years\nask-for: {{retention}}", /gives away the answer, which is 5 years/],
  ["id: years", "id: years\nask-for: order", /takes a \{\{placeholder/],
  ["## Where we end", "## Ask\ninterview-part: scope\n## Where we end", /each of these once/],
] as const)("%j changed to %j is refused", ([from, to, message]) => {
  expect(check(script.replace(from, to)).map((it) => it.message)).toEqual([
    expect.stringMatching(message),
  ]);
});

test("a fix cannot pass by moving the limit", () => {
  const text = script
    .replace("never: saves == 'failing'", "hidden: bad = 'failing'\nnever: saves == bad")
    .replace(QUEUES, `${QUEUES} | saves = 'failing'\n+hidden: bad = 'lost'`);
  expect(check(text).map((it) => it.message)).toEqual([expect.stringMatching(/changes "bad"/)]);
});

test("an older pack may show code in a block with the language script", () => {
  expect(check(script.replace(/```script[^`]*/g, "```script\nredis-cli ping\n"))).toEqual([]);
});

test("a stage may ask for an order that chance finds half of the time, but not always", () => {
  const asking = script.replace("id: search-down", "$&\nask-for: order");
  expect(check(asking)).toEqual([]);
  expect(check(asking.replace("start: index = 'up'", "start: index = 'down'"))).toMatchObject([
    { message: expect.stringContaining("picked at random") },
  ]);
});

test("a missing term and a stage that is no level get remarks, and prose like a newer line none", () => {
  const text = script
    .replace("terms: shard", "goals: none\nterms: fan-out, Shard")
    .replace("fails: request.save", "fails: script");
  expect(check(text).map(({ line, isRemark }) => [text.split("\n")[line - 1], isRemark])).toEqual([
    ["terms: fan-out, Shard, replica, queue", true],
    ["## Search goes down", true],
  ]);
});
