import { expect, test } from "vitest";
import { opened, outage } from "./fixtures/led-round.ts";

test("after failed requests, the model gets each message and the clock once", async () => {
  const { api, id, say, model, lastMessage } = await opened();
  await expect(say("Hello.", outage)).rejects.toThrow("it is down");
  model.will(outage);
  await expect(api.awaitInterviewer({ id })).rejects.toThrow("it is down");
  await say("Anyone?", "Yes.");
  expect(lastMessage().match(/Hello|Anyone|Clock:/g)).toEqual(["Hello", "Anyone", "Clock:"]);
});
