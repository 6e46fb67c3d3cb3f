import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SHORTENER_DICTATION } from "../../graders/fixtures/dictated-shortener.ts";
import type { Assistant } from "../dev/e2e/assistant.ts";
import { presented } from "../dev/e2e/presented-round.ts";

const quote = "my whole design";
const SOUND = {
  boxes: [{ name: "MySQL", copies: 3, quote }],
  changes: [{ line: "shorten 2: as an insert", quote }],
};

async function firstScreen(assistant: Assistant) {
  await assistant.finish();
  return readFileSync(assistant.roundFile("report.md"), "utf8").split("## Result")[0];
}

test("a size that fits only the later design does not fail the first", async () => {
  const assistant = await presented();
  await assistant.draw(SOUND);
  await assistant.call("next_question");
  await assistant.hear("A new Aggregator counts the clicks. Counter needs only one machine then.");
  const redirect = SHORTENER_DICTATION.paths![1]!;
  const steps = redirect.steps.map((step) => step.replace("Counter", "Aggregator"));
  await assistant.draw({
    boxes: [{ name: "Aggregator", kind: "worker", quote: "A new Aggregator" }],
    paths: [{ ...redirect, steps }],
  });
  await assistant.draw({ boxes: [{ name: "Counter", machines: 1, quote: "only one machine" }] });
  expect(await firstScreen(assistant)).not.toContain("first design did not pass");
});

test("a detail that came only after kata had named its failure is something to work on", async () => {
  const assistant = await presented();
  expect(await assistant.call("next_question")).toContain("As drawn, it breaks");
  await assistant.hear("I had not thought of that. Make it an insert.");
  await assistant.draw({ changes: [{ line: "2: as an insert", quote: "an insert" }] });
  await assistant.call("next_question");
  expect(await firstScreen(assistant)).toMatch(
    /Settled after a question.*\n.*As first drawn: Two rows/,
  );
});

test("a candidate who takes a size back after its failure does not correct their first design", async () => {
  const assistant = await presented();
  await assistant.draw(SOUND);
  await assistant.draw({ boxes: [{ name: "Web", machines: 1, quote }] });
  await assistant.call("compute");
  await assistant.hear("Take that back, forty machines.");
  await assistant.draw({ undo: true, boxes: [{ name: "Web", machines: 40, quote: "forty" }] });
  expect(await firstScreen(assistant)).toContain("first design did not pass");
});

test.each([
  ["I would not add three replicas to MySQL.", "I would add three replicas to MySQL"],
  ["We run 2 machines for the Web tier.", "We run 40 machines for the Web tier"],
])("%j is not quoted as %j", async (said, misquote) => {
  const assistant = await presented();
  await assistant.hear(said);
  await expect(
    assistant.draw({ boxes: [{ name: "Web", machines: 40, quote: misquote }] }),
  ).rejects.toThrow("no recorded turn");
});

test("a false claim is shown as the whole sentence that was said", async () => {
  const assistant = await presented();
  const said = "It is not true that Redis keeps every message on disk.";
  await assistant.hear(said);
  await assistant.finish();
  const falseClaims = ["It is … true that Redis keeps", "MySQL … keeps every message on disk"].map(
    (words) => ({ quote: words, correction: "It keeps none." }),
  );
  const result = await assistant.call("finish_round", { falseClaims });
  expect(result.match(/You said: .*?”/g)).toEqual([
    `You said: “${said}”`,
    `You said: “Web servers, Redis in front of one MySQL, and clicks go through Kafka. … ${said}”`,
  ]);
});

test("the same words can answer two questions, and kata says when it has no answer", async () => {
  const assistant = await presented();
  await assistant.draw(SOUND);
  await assistant.call("next_question");
  const pass = (question?: number) =>
    assistant.call("next_question", { candidateSaid: "Pass.", leaveOpen: true, question });
  expect(await pass()).toContain("Question 2.");
  expect(await pass()).toContain("No answer to question 2 is recorded");
  expect(await pass(2)).toContain("Question 3.");
});

test("a flaw that kata missed and a weak answer are on the first screen, as opinions", async () => {
  const assistant = await presented();
  await assistant.draw(SOUND);
  await assistant.hear("I take MySQL because everybody uses it. A delete leaves the cache alone.");
  await assistant.finish();
  const concerns = [
    { kind: "weak answer", quote: "because everybody uses it", problem: "You named no cost." },
    { kind: "design flaw", quote: "leaves the cache alone", problem: "A dead link still works." },
    { kind: "weak answer", quote: "words that nobody said", problem: "Vague." },
  ];
  expect(await assistant.call("finish_round", { concerns })).toMatch(/^Not recorded.*\n- "words/);
  const report = readFileSync(assistant.roundFile("report.md"), "utf8").split("## Result")[0];
  expect(report).toMatch(/Your assistant sees a flaw that kata's tests did not find/);
  expect(report).toMatch(
    /1\. .*cache alone.*A flaw.*opinion[^]*2\. .*everybody uses it.*weak answer/,
  );
});

test("a question that the assistant answered from earlier words is not shown as asked", async () => {
  const assistant = await presented();
  await assistant.call("next_question");
  await assistant.draw(SOUND);
  await assistant.call("next_question");
  await assistant.finish();
  const report = readFileSync(assistant.roundFile("report.md"), "utf8");
  expect(report).toContain('Not asked: your assistant drew the answer from "my whole design"');
  expect(report).not.toContain("Settled after a question");
});

test("a failure that came from the assistant's omission is not held against the candidate", async () => {
  const assistant = await presented();
  await assistant.call("next_question");
  await assistant.hear("As I said before, it is an insert.");
  await assistant.draw({ ...SOUND, correction: true });
  await assistant.call("next_question");
  expect(await firstScreen(assistant)).not.toContain("Two rows");
});

test("a new job does not take the place of a named job that has lost its steps", async () => {
  const assistant = await presented();
  const job = (request: string, step: string) => ({ request, steps: [step], quote });
  await assistant.draw({
    boxes: [{ name: "Cron", kind: "worker", quote }],
    paths: [job("cleanup", "Cron->>MySQL: delete links")],
  });
  await assistant.draw({
    boxes: [{ name: "Cron", remove: true, quote }],
    paths: [
      job("rollup", "Counter->>MySQL: read clicks"),
      job("cleanup", "Counter->>MySQL: delete links"),
    ],
  });
  const board = await assistant.call("read_design");
  expect(board).toMatch(
    /^cleanup \(job 1\):[^]*delete links[^]*^rollup \(job 2\):[^]*read clicks/m,
  );
});
