import { expect, test } from "vitest";
import { isAtALoss } from "./at-a-loss.ts";

test.each([
  "Not sure.",
  "I'm not sure about that",
  "hmm, no idea",
  "I don’t know, sorry",
  "idk",
  "Not sure about 2PC",
  "I don't know the answer to that.",
  "I'm not really sure",
  "Good question, I honestly have no idea.",
  "Not sure about that one, sorry",
  "I can't remember",
])("%s is no answer", (reply) => expect(isAtALoss(reply)).toBe(true));

test.each([
  "Not sure, but Redis",
  "Not sure, 6 TB?",
  "No idea. About 40/s",
  "Not sure, maybe Redis",
  "Redis, I am not sure",
  "I don't know the limit, so I would shard by user ID",
  "The client is not sure that the write arrived",
])("%s is an answer", (reply) => expect(isAtALoss(reply)).toBe(false));
