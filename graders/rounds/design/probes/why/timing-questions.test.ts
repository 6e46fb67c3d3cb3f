import { expect, test } from "vitest";
import { SHORTENER, shortenerSheet } from "../../../../fixtures/round-sheets.ts";
import { newSession } from "../../../../fixtures/typed-session.ts";
import { ownDesign } from "../../own-design.ts";
import { viewSheet } from "../../sheet-view.ts";
import { whyQuestions } from "./choose-why.ts";

const THROUGH_QUEUE = "Web-)Kafka: send\nKafka-)Counter: deliver";
const LOSES = /\blose(s it| a few)|misses the message/;
const REPEATS = /can happen twice/;

/** The model answer on why clicks are counted after the reply, if these steps hand them over. */
function modelAnswer(steps: string, kind: string) {
  const sheet = shortenerSheet()
    .replace(THROUGH_QUEUE, steps)
    .replace("| Kafka | queue |", `| Kafka | ${kind} |`);
  const { slug: system, version } = SHORTENER;
  const design = ownDesign(newSession({ system, version }, SHORTENER), viewSheet(sheet))!;
  return whyQuestions(design).find(({ id }) => id === "timing.clicks")!;
}

// Acknowledging before the work delivers at most once, and after it at least once.
test.each([
  ["queue", "send [ack=stored]", "deliver [ack=before]", { loses: true, repeats: false }],
  ["queue", "send [ack=stored]", "deliver [ack=after]", { loses: false, repeats: true }],
  ["queue", "send [ack=none]", "deliver [ack=before]", { loses: true, repeats: false }],
  ["queue", "send [ack=none]", "deliver [ack=after]", { loses: true, repeats: true }],
  ["bus", "send", "deliver [ack=after]", { loses: true, repeats: false }],
])("what a crash does behind a %s with %s and %s", (kind, send, deliver, expected) => {
  const { worked, points } = modelAnswer(`Web-)Kafka: ${send}\nKafka-)Counter: ${deliver}`, kind);
  expect({ loses: LOSES.test(worked), repeats: REPEATS.test(worked) }).toEqual(expected);
  const crash = points.find((point) => point.includes("what a crash does"))!;
  expect({ loses: crash.includes("lost"), repeats: crash.includes("twice") }).toEqual(expected);
});

test("without a broker, a crash of the server loses the work", () => {
  const { worked } = modelAnswer("Web-)Counter: count", "queue");
  expect(worked).toContain("a crash of Counter can lose it");
  expect(worked).not.toMatch(REPEATS);
});
