import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { renderBlank } from "../../../worksheets/render-markdown.ts";
import { loadSystem } from "../../authoring/open/load-system.ts";
import { findSystem } from "../../authoring/open/open-system.ts";
import { TYPED } from "../../sheet/edit/dialect.ts";
import { addBox } from "../../sheet/edit/edit-boxes.ts";
import { diagramAt, diagramNow, readBoard } from "../../sheet/edit/read-board.ts";
import { applyLine } from "../../sheet/line/apply-line.ts";
import { queueSteps } from "../../sheet/line/reroute.ts";
import { readWalkThroughFile } from "../../task/read-definition-file.ts";
import { buildLevel } from "../level/build-level.ts";
import { judgeLevel } from "../level/judge-level.ts";
import type { Level } from "../level/level.ts";
import { type Play, playScript } from "../play-script.ts";
import { arrowOptions } from "./reroutes.ts";
import { stepOptions } from "./step-options.ts";

function play(slug: string): Play {
  const system = loadSystem(PACKAGE_ROOT, slug);
  return playScript(
    readWalkThroughFile(findSystem(PACKAGE_ROOT, slug))!,
    system,
    system.design!,
    renderBlank,
  ) as Play;
}

const PLAYS = { links: play("url-shortener"), twitter: play("twitter") };

function open(name: keyof typeof PLAYS, number: number, step: string) {
  const { stages } = PLAYS[name];
  const { subject } = stages[number - 1]!.judged;
  const level = buildLevel(stages[number - 1]!, stages) as Level;
  const board = readBoard(level.sheet);
  const at = board.diagrams
    .flatMap(({ steps }) => steps)
    .find(({ from, text }) => `${from} ${text}`.includes(step))!;
  return {
    place: { text: level.sheet, subject, dialect: TYPED, diagram: diagramAt(board, at.line)!, at },
    solves: (text: string) => judgeLevel(subject, level, text).isSolved,
  };
}

test.for([
  ["links", 1, "write links", "insert the link with a unique key, try again if duplicate"],
  ["links", 2, "Visitor", "tell the browser not to cache it"],
  ["links", 2, "ttl=", "tell the browser not to cache the redirect"],
  ["links", 2, "ttl=", "expire after 30 seconds"],
  ["links", 3, "write clicks", "add up clicks in memory and save them every minute"],
  ["links", 5, "write clicks", "collect 1000 clicks and do one update"],
  ["links", 5, "write clicks", "add up 1000 clicks then write once"],
  ["links", 5, "write clicks", "increment clicks, 1000 at a time"],
  ["twitter", 1, "write tweets", "phone makes the id, skip if it already exists"],
  ["twitter", 2, "read tweets", "check a cache first, keep tweets for 30 seconds"],
  ["twitter", 4, "read tweets", "cache the whole feed for each user"],
  ["twitter", 4, "read tweets", "when a tweet is posted, add it to each follower's feed"],
  ["twitter", 5, "send", "the database sends it with a trigger"],
  ["twitter", 6, "write feeds", "write feeds, but skip celebrities"],
] as const)(
  "%s %i, at %s: the closest option to “%s” solves the level",
  ([name, number, step, words]) => {
    const { place, solves } = open(name, number, step);
    const { line = words, edit } = stepOptions(words, place)?.[0] ?? {};
    expect(
      solves(edit?.() ?? applyLine(line.replace("<duration>", "10s"), place).result!.text),
    ).toBe(true);
  },
);

test("unknown words get options with meanings, and a known phrase gets none", () => {
  const { place } = open("twitter", 1, "write tweets");
  expect(stepOptions("abracadabra", place)!.filter(({ detail }) => !detail?.trim())).toEqual([]);
  expect(stepOptions("with a lock", place)).toBeUndefined();
});

test("an arrow from a store to a queue replaces the server's send", () => {
  const { place, solves } = open("twitter", 5, "send");
  const options = arrowOptions({ from: "Tweets DB", to: "Kafka" }, place);
  expect(options.map(({ edit }) => solves(edit!()))).toEqual([true]);
});

test.for([
  ["reply with 302 instead of 301", "[browser=0s]", true],
  ["307, not 308", "[browser=0s]", true],
  ["301 with max-age=30", "[browser=30s]", true],
  ["reply with 301", "[browser=forever]", false],
  ["302, cached for a day", "[browser=1 day]", false],
  ["reply with a timeout of 1s, bananas", "ttl=forever", false],
  ["Web servers -> Visitor: reply bananas", "ttl=forever", false],
  ["reply [] bananas", "[]", false],
] as const)("at a permanent redirect, “%s” stores %s", ([words, stored, isSolved]) => {
  const { place, solves } = open("links", 2, "ttl=");
  const { at, text } = applyLine(words, place).result!;
  expect(at.text).toContain(stored);
  expect(solves(text)).toBe(isSolved);
});

test("two statuses that disagree are asked about", () => {
  const { result, notes } = applyLine("change 302 to 308", open("links", 2, "ttl=").place);
  expect([result, notes[0]?.rule]).toEqual([undefined, "doubt"]);
});

test("a TTL replaces what an earlier status said", () => {
  const { place, solves } = open("links", 2, "ttl=");
  const permanent = applyLine("301", place).result!;
  expect(solves(applyLine("with a TTL of 0s", permanent).result!.text)).toBe(true);
});

test("a unique constraint turns an upsert into an insert", () => {
  const options = stepOptions("abracadabra", open("links", 1, "write links").place)!;
  const unique = options.find(({ label }) => label === "with a unique constraint");
  expect(unique?.line).toMatch(/^insert links/);
});

test("a line, a sentence, an arrow and the shortcut all put a write behind the learner's queue", () => {
  const { place } = open("links", 3, "write clicks");
  const placeIn = (text: string) => ({
    ...place,
    text,
    diagram: diagramNow(text, place.diagram),
    at: 4,
  });
  const start = placeIn(addBox(place.text, "Queue", "queue"));
  const at = start.diagram.steps[3]!;
  const sent = placeIn(applyLine("send clicks to Queue", { ...start, at }).result!.text);
  const withWorker = placeIn(addBox(sent.text, "Worker", "worker"));
  const sentence = "Worker -> URL store: increment clicks";
  const options = arrowOptions({ from: "Worker", to: "URL store" }, withWorker);
  expect(stepOptions(sentence, sent)).toBeUndefined();
  for (const text of [
    applyLine(sentence, sent).result!.text,
    applyLine("Worker increments clicks in URL store", withWorker).result!.text,
    options.find(({ label }) => label.includes("write clicks"))!.edit!(),
    queueSteps(start.text, start.diagram, at),
  ])
    expect(text).toMatch(
      /Queue: send.*\s+Queue-\)Worker: deliver.*\s+Worker->>URL store: write clicks/,
    );
});
