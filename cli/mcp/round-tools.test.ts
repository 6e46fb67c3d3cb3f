import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SHORTENER_DICTATION } from "../../graders/fixtures/dictated-shortener.ts";
import { SHORTENER } from "../../graders/fixtures/round-sheets.ts";
import { readPositions, writePositions } from "../../graders/designs/syntax/board/positions.ts";
import { Assistant } from "../dev/e2e/assistant.ts";
import { awkwardFolder, runCli } from "../dev/e2e/run-cli.ts";
import { presented } from "../dev/e2e/presented-round.ts";

const quote = "my whole design";
const path = (...steps: string[]) => ({ paths: [{ request: "shorten", steps, quote }] });

test("a refused drawing says why, and changes no file", async () => {
  const assistant = await presented();
  const before = assistant.files();
  const refusals: [object, string][] = [
    [{ boxes: [{ name: "CDN", kind: "cdn", quote: "a CDN" }] }, 'contains "a CDN"'],
    [
      { boxes: [{ name: "CDN", kind: "cdn", quote: "a unique key" }] },
      "no recorded turn of the candidate",
    ],
    [{ boxes: [{ name: "CDN", kind: "cdn", quote: "..." }] }, "no recorded turn of the candidate"],
    [{ boxes: [{ name: "A|B", kind: "cdn", quote }] }, "cannot be called"],
    [{ boxes: [{ name: "Postgres", copies: 3, quote }] }, "The boxes are: Client, Web"],
    [{ boxes: [{ name: "Web", machines: -1, quote }] }, "machines"],
    [{ changes: [{ line: "shorten 2: row lock", quote }] }, "cannot read “row lock”"],
    [path("```", "## Questions", "- [x] a"), "cannot read"],
    [{ paths: [{ request: "../x", steps: [], quote }] }, "Use one of: shorten"],
    [{ estimates: [{ id: "writeRps", figure: "lots", quote }] }, "I need a rate"],
    [{ estimates: [{ id: "constructor", figure: "1", quote }] }, "Draw only these"],
    [{ answers: [{ question: "q1", choice: "a", quote }] }, "no open question"],
  ];
  for (const [dictation, why] of refusals)
    await expect(assistant.draw(dictation), why).rejects.toThrow(why);
  await expect(assistant.call("compute", { whatIf: { deadBoxes: ["Oracle"] } })).rejects.toThrow(
    "Use one of",
  );
  await expect(assistant.call("start_round", { system: "uber" })).rejects.toThrow("is under way");
  expect(assistant.files()).toEqual(before);
});

test("without a round, tools name the next step and write nothing", async () => {
  const assistant = await Assistant.inProcess();
  for (const tool of ["next_question", "take_hint", "finish_round"])
    await expect(assistant.call(tool)).rejects.toThrow("call start_round");
  await expect(assistant.call("start_round", { system: "../x" })).rejects.toThrow("twitter");
  await expect(assistant.call("start_round", { minutes: 7 })).rejects.toThrow("35, 45");
  expect(assistant.files()).toEqual({});
  expect(await assistant.call("start_round")).toContain("45 minutes, mid interview");
});

test("drawings are undone one by one, around the candidate's own edits", async () => {
  const assistant = await presented();
  const file = assistant.roundFile("worksheet.md");
  const sheet = () => readFileSync(file, "utf8");
  const drawn = sheet();
  const job = { request: "job 2", steps: ["Counter->>MySQL: delete links"], quote };
  await assistant.draw({ paths: [job], boxes: [{ name: "Kafka", remove: true, quote }] });
  expect(sheet()).toContain("delete links");
  await assistant.draw({ undo: true });
  expect(sheet()).toBe(drawn);
  const positions = new Map([["Client", { x: 1, y: 2 }]]);
  writeFileSync(file, `${writePositions(drawn, positions)}My note\n`.replaceAll("\n", "\r\n"));
  await assistant.draw({ undo: true });
  expect(sheet()).not.toContain("MySQL");
  expect(sheet()).toContain("My note\r\n");
  expect(readPositions(sheet().replaceAll("\r", ""))).toEqual(positions);
  await expect(assistant.draw({ undo: true })).rejects.toThrow("no drawing to take back");
});

test("the interviewer may say a figure only once kata has computed it", async () => {
  const assistant = await presented();
  const other = await presented();
  const whatIf = { trafficTimes: 2 };
  const use = /- Web: (\d+%)/.exec(await other.call("compute", { whatIf }))?.[1];
  await expect(assistant.say(`Web is at ${use}.`)).rejects.toThrow(`candidate gave ${use}`);
  await assistant.call("compute", { whatIf });
  expect(await assistant.say(`Web is at ${use}.`)).toContain("Recorded");
  expect(await assistant.call("compute", { whatIf: { lostMachines: ["MySQL"] } })).toContain(
    "shorten: fails without MySQL",
  );
});

test("an estimate is judged, but its value is never given", async () => {
  const assistant = await presented();
  const verdict = await assistant.draw({
    estimates: [{ id: "writeRps", figure: "4000/s", quote }],
  });
  expect(verdict).toContain("writeRps is too high\n");
  const questions = [SHORTENER.estimates["writeRps"]?.label];
  expect(await assistant.call("look_up", { questions })).toContain("yours to estimate");
});

test("the clock is kata's: it skips pauses and long breaks, and never runs backward", async () => {
  let minutes = 1000;
  const assistant = await Assistant.inProcess(() => minutes * 60_000);
  await assistant.call("start_round", { system: "uber", minutes: 35 });
  const after = (wait: number, turn = {}) => {
    minutes += wait;
    return assistant.call("record_turn", {
      speaker: "candidate",
      text: `Minute ${minutes}`,
      ...turn,
    });
  };
  expect(await after(10)).toContain("10:00 of 35:00");
  expect(await after(600)).toContain("10:00 of");
  expect(await after(-60)).toContain("10:00 of");
  expect(await after(1, { pause: true })).toContain("11:00 of 35:00, paused");
  expect(await after(5)).toContain("11:00 of");
  await expect(after(0, { at: 0 })).rejects.toThrow('"at"');
  minutes += 12;
  expect(await assistant.call("start_round")).toContain("23:00 of");
  expect(await after(12)).toContain("Time is up");
});

test("an opinion comes after the result, once, with the candidate's own words for each score", async () => {
  const assistant = await presented();
  const rubric = SHORTENER.rubric.map(({ id }) => ({ row: id, reason: "It did not come up." }));
  const finish = (first = {}) =>
    assistant.call("finish_round", { rubric: [{ ...rubric[0], ...first }, ...rubric.slice(1)] });
  expect(await assistant.call("finish_round")).toContain("kata will score this board");
  expect(await finish()).toMatch(/has not ended[^]*Your opinion is not recorded yet/);
  await assistant.finish();
  const before = assistant.files();
  for (const words of [
    undefined,
    "Kafka",
    "a unique key help you",
    "Redis in front of three MySQL",
  ])
    expect(
      await assistant.call("finish_round", { rubric: [{ ...rubric[0], score: 4, quote: words }] }),
    ).toMatch(/Not recorded.*\n- exploration: quote at least/);
  await expect(assistant.hear("One more thing")).rejects.toThrow("no mock interview");
  expect(assistant.files()).toEqual(before);
  await finish({ score: 2, quote: "Redis in front of one MySQL" });
  expect(await finish()).toMatch(/Not recorded.*\n- exploration: its first score is final/);
});

test("a task's question is ticked as said, and the drawing does not say whether that is right", async () => {
  const cwd = awkwardFolder();
  await runCli(cwd, ["worksheet", "new", "notes"]);
  const assistant = await Assistant.inProcess(undefined, cwd);
  await assistant.call("start_round", { system: "notes" });
  await assistant.call("read_design");
  await assistant.hear(quote);
  const tick = async (choice: string) =>
    (await assistant.draw({ answers: [{ question: "lostIndex", choice, quote }] })).replace(
      /“.*”|Revision: \w+/g,
      "",
    );
  expect(await tick("a")).toBe(await tick("b"));
  expect(await assistant.call("read_design")).toMatch(
    /Answers:\n- lostIndex: .* and then switch\.$/m,
  );
  await tick("none");
  expect(await assistant.call("read_design")).not.toContain("Answers:");
});

test("no load is computed before the estimates that it would give away", async () => {
  const assistant = await presented();
  await assistant.draw({ undo: true });
  await assistant.draw({
    ...SHORTENER_DICTATION,
    estimates: SHORTENER_DICTATION.estimates?.slice(1),
  });
  await assistant.call("next_question");
  await assistant.call("next_question", { leaveOpen: true });
  await expect(assistant.call("compute")).rejects.toThrow("would give away writeRps");
  await assistant.hear("I pass.");
  await assistant.call("next_question", { leaveOpen: true });
  expect(await assistant.call("compute")).toContain("Web: service, 30 machines");
  expect(assistant.heard).not.toContain("sized by kata");
});

test("a question keeps its ID when a step is added before it", async () => {
  const assistant = await presented();
  const question = /Question ID: (\w+)/.exec(await assistant.call("next_question"))?.[1];
  await assistant.hear("It is an insert.");
  await assistant.draw({
    ...path(
      "Client->>Web: shorten",
      "Web->>MySQL: read users",
      "Web->>MySQL: write links [id=short-random]",
    ),
    answers: [{ question, choice: "mode=insert", quote: "an insert" }],
  });
  expect(await assistant.call("read_design")).toContain(
    "write links as an insert, with a short random ID",
  );
});

test("a fix that follows a computed overload is not reported as unaided", async () => {
  const assistant = await presented();
  await assistant.draw({ boxes: [{ name: "Web", machines: 1, quote }] });
  expect(await assistant.call("compute")).toContain("queues up at Web");
  await assistant.draw({ boxes: [{ name: "Web", machines: 6, quote }] });
  const result = await assistant.finish();
  expect(result).toMatch(/Fixed in the interview:.*At first: .*Web/);
});

test("sentences that no drawing quotes are pointed out, until they are drawn", async () => {
  const assistant = await presented();
  const retention = "Old links go after a year.";
  await assistant.hear(`Make it eight servers. ${retention}`);
  const drawn = await assistant.draw({
    boxes: [{ name: "Web", machines: 8, quote: "eight servers" }],
  });
  expect(drawn.match(/^- .*/gm)).toEqual([`- ${retention}`]);
  expect(await assistant.draw({ decisions: [retention] })).not.toContain(retention);
  expect(await assistant.call("read_design")).toContain(`decisions:\n${retention}`);
});

test("a store's new number of machines replaces its shards, and the reverse", async () => {
  const assistant = await presented();
  await assistant.draw({ boxes: [{ name: "MySQL", machines: 12, copies: 3, quote }] });
  expect(await assistant.call("compute")).toContain("MySQL: sql, 4 shards × 3 replicas");
  await assistant.draw({ boxes: [{ name: "MySQL", shards: 2, quote }] });
  expect(await assistant.call("read_design")).toContain("| MySQL | sql | | 2 | 3 |");
});

test("a step's choices are its first hint", async () => {
  const assistant = await presented();
  await assistant.call("next_question");
  expect(await assistant.call("take_hint")).toContain("as a plain insert does");
  expect(await assistant.call("take_hint")).not.toContain("Weigh these options");
});

test.each(["Web", "MySQL"])(
  "of two boxes that give way, the report credits %s if it was named",
  async (predictedBox) => {
    const assistant = await presented();
    await assistant.draw({
      boxes: [
        { name: "Web", machines: 1, quote },
        { name: "MySQL", kind: "kv", quote },
      ],
    });
    await assistant.call("compute");
    await assistant.call("next_question");
    expect(await assistant.call("next_question", { leaveOpen: true })).toContain("busiest hour");
    await assistant.hear(predictedBox);
    await assistant.call("next_question", { predictedBox });
    expect(await assistant.finish()).toMatch(/Predictions.*1 of 1 right/);
  },
);

test("turns ride on other calls, once each, and the report shows what each part rests on", async () => {
  const assistant = await Assistant.inProcess();
  await assistant.call("start_round", { system: "url-shortener" });
  const turns = { youSaid: "Would a CDN help?", candidateSaid: "Sure, sounds good." };
  const cdn = (words: string) => ({ boxes: [{ name: "CDN", kind: "cdn", quote: words }] });
  await expect(assistant.draw({ ...turns, ...cdn("a CDN") })).rejects.toThrow("no recorded turn");
  expect(await assistant.draw({ ...turns, ...cdn("Sure, sounds good") })).toMatch(
    /Drawn: CDN[^]*Clock: /,
  );
  await assistant.say("Go on.");
  const next = { youSaid: "Go on.", candidateSaid: "Do links expire?" };
  await assistant.call("look_up", { ...next, questions: ["expire"] });
  const late = { youSaid: "Your cache takes 777K reads a second.", candidateSaid: "777K? Okay." };
  expect(await assistant.call("next_question", late)).toContain("Your last message gave 777K");
  await assistant.finish();
  const report = readFileSync(assistant.roundFile("report.md"), "utf8");
  expect(report).toContain('| CDN | "Sure, sounds good" |');
  expect([...report.matchAll(/^- [\d:]+ (?:You|Interviewer): (.*)/gm)].map((it) => it[1])).toEqual(
    [turns, next, late].flatMap((it) => Object.values(it)),
  );
});

test("a repeated record_turn does not record the turns that it carries again", async () => {
  const assistant = await Assistant.inProcess();
  await assistant.call("start_round", { system: "url-shortener" });
  const call = { candidateSaid: "I would cache it.", speaker: "interviewer", text: "Why?" };
  await assistant.call("record_turn", call);
  await assistant.call("record_turn", call);
  const log = readFileSync(assistant.roundFile("session.jsonl"), "utf8");
  expect(log.match(/I would cache it\.|Why\?/g)).toEqual([call.candidateSaid, call.text]);
});
