import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { drawnFrom, readSessionLog } from "../../graders/rounds/index.ts";
import { Assistant } from "../dev/e2e/assistant.ts";

const quote = "The rider books, and the API inserts a ride and sends it to Kafka by ride ID.";
const boxes = Object.entries({
  Rider: "client",
  Driver: "client",
  API: "service",
  DB: "Postgres",
  Kafka: "queue",
}).map(([name, kind]) => ({ name, kind, quote }));
const steps = [
  "Rider->>API: book",
  "API->>DB: insert rides",
  "API-)Kafka: send [route=by:ride_id]",
];

async function booked(said = quote) {
  const assistant = await Assistant.inProcess();
  await assistant.call("start_round", { system: "uber", level: "mid" });
  const draw = (input: object) => assistant.call("draw", input);
  const result = await draw({
    candidateSaid: said,
    boxes,
    paths: [{ request: "Book a ride", steps, quote }],
  });
  const sheet = () => readFileSync(assistant.roundFile("worksheet.md"), "utf8");
  const shown = () =>
    readSessionLog(assistant.roundFile("session.jsonl"))
      .flatMap((it) => (it.kind === "drawn" ? drawnFrom(it) : []))
      .at(-1);
  return { assistant, draw, result, sheet, shown };
}

test("the result, the panel and the board have the candidate's names, in readable steps", async () => {
  const { assistant, result, sheet, shown } = await booked();
  const sent = "3. API → Kafka: send, routed by ride_id, without waiting";
  expect(result).toContain(`2. API → DB: insert rides\n${sent}`);
  expect(shown()?.parts).toContain(`in “Book a ride”, 1. Rider → API: call (book); 2.`);
  expect(shown()?.parts).toContain(sent);
  expect(await assistant.call("read_design")).toContain("API-)Kafka: send routed by ride_id");
  expect(sheet().match(/^\| \w+ \| (?:client|sql)/gm)).toEqual([
    "| Rider | client",
    "| Driver | client",
    "| DB | sql",
  ]);
});

test("a job goes by its name, but a misnamed request does not become one", async () => {
  const { assistant, draw } = await booked();
  const job = (request: string, step: string) => ({ paths: [{ request, steps: [step], quote }] });
  await draw(job("Resend rides", "API->>DB: read rides"));
  expect(await draw(job("resend rides", "API-)Kafka: send"))).toContain(
    "Drawn: the job “Resend rides”.",
  );
  expect((await assistant.call("read_design")).match(/.*\(job \d\):/g)).toEqual([
    "Resend rides (job 1):",
  ]);
  await expect(draw(job("booking", "Rider->>API: book"))).rejects.toThrow('no request "booking"');
});

test("an old revision is refused only after an edit of the candidate's", async () => {
  const { assistant, draw, sheet } = await booked();
  const sized = (machines: number) => ({
    revision: "r0",
    boxes: [{ name: "API", machines, quote }],
  });
  expect(await draw(sized(50))).toContain("Drawn: API (50 machines).");
  writeFileSync(assistant.roundFile("worksheet.md"), sheet().replace("| 50 |", "| 60 |"));
  await expect(draw(sized(70))).rejects.toThrow(/Revision: [^]*\| API \| service \| 60 \|/);
  await expect(draw({ ...sized(70), revision: undefined })).rejects.toThrow("has changed");
});

test("a bad item is left out and named, and the rest is drawn", async () => {
  const { draw, sheet } = await booked();
  const result = await draw({
    candidateSaid: "Three replicas. About 250K per second, assuming 20% are online.",
    boxes: [
      { name: "DB", replicas: 3, quote: "Three replicas" },
      { name: "Redis", kind: "cache", quote: "I would add a cache" },
      { name: "Archive", kind: "database", quote },
    ],
    paths: [
      {
        request: "accept",
        steps: ["Driver->>API: accept", "API->>DB: write rides [guard=hope]"],
        quote,
      },
    ],
    estimates: [
      { id: "pingRps", figure: "About 250K per second, assuming 20% are online", quote: "250K" },
    ],
  });
  expect(result).toMatch(/^Drawn: DB \(3 replicas\), the estimate 250K per second\./);
  expect(result).toMatch(
    /Left out.*\n- Redis: no recorded turn.*\n- Archive: .*\n- accept: kata cannot read/,
  );
  expect(sheet()).not.toMatch(/\| Redis \||Driver->>API/);
});

test("a step that kata would have to guess at is drawn as said, with its question", async () => {
  const { draw } = await booked();
  const offline = [
    ...steps,
    "alt online",
    "API-)Driver: push",
    "else offline",
    "API->>DB: juggle the ride",
    "end",
  ];
  const result = await draw({ paths: [{ request: "book", steps: offline, quote }] });
  expect(result).toContain("4. API → Driver: push, in the case “online”");
  expect(result).toMatch(
    /5\. API → DB: “juggle the ride” \(kata cannot read this yet\)[^]*Question ID:/,
  );
});

test.each([
  ["The rider books ... sends it to Kafka", "The rider books … sends it to Kafka"],
  ["the API inserts the ride and sends it to Kafka", quote],
])("for the quote %j, the candidate sees their own words", async (sent, words) => {
  const { draw, shown } = await booked();
  await draw({ boxes: [{ name: "API", machines: 5, quote: sent }] });
  expect(shown()?.words).toBe(`"${words}"`);
});

test("a clause's options, which a refusal offers, are not refused", async () => {
  const { draw } = await booked();
  const change = (line: string) => draw({ changes: [{ line, quote }] });
  await expect(change("book 1: retry somehow cleverly")).rejects.toThrow("Backoff");
  expect(await change("book 1: Backoff")).toMatch(/has not changed[^]*book 1: with backoff from/);
});

test("a note can be taken back after later drawings", async () => {
  const { draw, sheet } = await booked();
  const decisions = ["We roll out city by city.", "We keep logs for a year."];
  await draw({ candidateSaid: decisions.join(" "), decisions });
  await draw({ boxes: [{ name: "API", machines: 5, quote }] });
  await expect(draw({ dropDecisions: ["We"] })).rejects.toThrow("more than one note");
  await draw({ dropDecisions: ["city by city"] });
  expect(sheet()).toContain("```text\nWe keep logs for a year.\n```");
});

test("only statements about the design are listed as unquoted, and only once", async () => {
  const talk = "That is a really good question. Should the API be stateless?";
  const { assistant, draw, result } = await booked(`${talk} ${quote} The DB has three replicas.`);
  expect(result).toMatch(/board lacks:\n- The DB has three replicas\.\n\n/);
  const later = await draw({ boxes: [{ name: "API", machines: 5, quote }] });
  expect(later + (await assistant.call("finish_round"))).not.toContain("No drawing quotes");
});
