import { expect, test } from "vitest";
import { isAtALoss } from "./at-a-loss.ts";

test.each(["Not sure.", "I'm not sure about that", "hmm, no idea", "I don’t know, sorry", "idk"])(
  "%s is no answer",
  (reply) => expect(isAtALoss(reply)).toBe(true),
);

test.each([
  "Not sure, but Redis",
  "I don't know the limit, so I would shard by user ID",
  "The client is not sure that the write arrived",
])("%s is an answer", (reply) => expect(isAtALoss(reply)).toBe(false));
