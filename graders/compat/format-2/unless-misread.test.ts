import { expect, test } from "vitest";
import { judgeEnglish } from "../../fixtures/design-sheet.ts";

const faultOf = (message: string) =>
  judgeEnglish("url-shortener", {
    requests: { stats: `Owner->>Web servers: stats\nWeb servers->>URL store: ${message}` },
  }).checks.find(({ id }) => id === "request.stats")!.faults[0];

test("a missing step is a question while it may be a misread one", () => {
  expect(faultOf("read the destination")).toMatchObject({
    isQuestion: true,
    text: expect.stringMatching(/does not read clicks\. Line \d+ was read as `read links`/),
  });
  expect(faultOf("read links")).toEqual({
    text: "it does not read clicks",
    isGate: true,
    line: expect.any(Number),
  });
});
