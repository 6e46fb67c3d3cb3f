import { expect, test } from "vitest";
import { opened, OPINION, questioned } from "./fixtures/led-round.ts";

test("no opinion is asked for if the candidate never spoke", async () => {
  const { api, id, model } = await opened();
  await api.endInterview({ id });
  const sent = model.requests.length;
  await api.rateInterview({ id });
  expect(model.requests).toHaveLength(sent);
});

test("the report speaks of your model, and never of an assistant", async () => {
  const { api, id, model, file, say } = await questioned();
  await say("How many links are there?", { look_up: { questions: ["scale"] } }, "Many.");
  await api.endInterview({ id });
  model.will(OPINION, "Done");
  await api.rateInterview({ id });
  expect(file("report.md")).toMatch(/False, in your model's opinion[^]*Your model drew/);
  expect(file("report.md")).not.toMatch(/assistant/i);
});
