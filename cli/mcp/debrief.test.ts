import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PRESENTATION, SHORTENER_DICTATION } from "../../graders/fixtures/dictated-shortener.ts";
import { Assistant } from "../dev/e2e/assistant.ts";

const CLAIM = {
  quote: "Redis Pub/Sub keeps the messages",
  correction: "Pub/Sub drops a message that has no subscriber.",
};
const rated = (row: string, score = 3) => ({ row, score, quote: CLAIM.quote, reason: "Fair." });

async function atLastCheck(): Promise<{ assistant: Assistant; revision: string | undefined }> {
  const assistant = await Assistant.inProcess();
  await assistant.call("start_round", { system: "url-shortener", level: "senior" });
  await assistant.hear(PRESENTATION);
  await assistant.draw(SHORTENER_DICTATION);
  await assistant.hear("Redis Pub/Sub keeps the messages until the phone comes back.");
  return {
    assistant,
    revision: /revision, now (\w+)/.exec(await assistant.call("finish_round"))?.[1],
  };
}

test("ratings may come with the revision, and the result is the report's first screen", async () => {
  const { assistant, revision } = await atLastCheck();
  const rubric = [
    { ...rated("Reasoning about trade-offs", 1), nextStep: "Name what each option costs." },
    ...["exploration", "depth", "failure"].map((row) => rated(row)),
  ];
  const result = await assistant.call("finish_round", { revision, rubric, falseClaims: [CLAIM] });
  const [firstScreen = "", path] = result.split("\n\nThe report, with worked answers: ");
  expect(firstScreen).toMatch(
    /^\*\*.*your assistant's opinion[^]*Pub\/Sub drops[^]*each option costs/,
  );
  expect(readFileSync(assistant.roundFile("report.md"), "utf8")).toContain(firstScreen);
  expect(path).toMatch(/^mocks\//);
});

test("a part without a real quotation is left out alone, and can follow", async () => {
  const { assistant, revision } = await atLastCheck();
  const falseClaims = [{ ...CLAIM, quote: "Pub/Sub is fully durable" }];
  const first = await assistant.call("finish_round", {
    revision,
    rubric: [rated("depth", 2)],
    falseClaims,
  });
  expect(first).toMatch(/^Not recorded.*\n- "Pub\/Sub is fully durable"[^]*\n- tradeOffs: \(1\)/);
  const quote = "Redis Pub/Sub keeps … until the phone comes back";
  const second = await assistant.call("finish_round", {
    rubric: [rated("depth", 4)],
    falseClaims: [
      { ...CLAIM, quote },
      { ...CLAIM, quote },
    ],
  });
  expect(second).toContain("depth: its first score is final");
  expect(second.match(/You said: .*?”|rates it \d/g)).toEqual([
    "You said: “Redis Pub/Sub keeps the messages until the phone comes back.”",
    "rates it 2",
  ]);
});
