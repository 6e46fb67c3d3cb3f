import { expect, test } from "vitest";
import { gradeAsking } from "../../../fixtures/design-sheet.ts";

const ping = (answer: string): string =>
  [
    `Driver->>Load balancer: [${answer}] position`,
    "Load balancer->>Socket servers: position",
    "Socket servers->>Geo index: write positions [ttl=16s]",
  ].join("\n");
const sweeper = (answer = ""): string =>
  `Payment worker->>Trips DB: read trips\nPayment worker->>Trips DB: write trips [${answer}]`;

function rulesFor(earlier: string, jobs: string): string[] | undefined {
  const { design } = gradeAsking("uber", {
    requests: { ping: ping(earlier) },
    jobs,
    questions: "silence: b",
  });
  return design?.checks.find(({ id }) => id === "question.silence")?.faults.map(({ rule }) => rule);
}

test("after “No step does this”, a job that only touches the same data is asked about", () => {
  const denial = "silenceStep=none";
  expect(rulesFor("", sweeper())).toEqual([]);
  expect(rulesFor(denial, sweeper())).toEqual(["ask-supporting-step"]);
  expect(rulesFor(denial, sweeper(denial))).toEqual(["answer-lacks-support"]);
  expect(rulesFor(denial, sweeper("silenceStep=job.write-trips"))).toEqual([]);
});

test("a further step in a denied job brings the question back", () => {
  const longer = `${sweeper("silenceStep=none")}\nPayment worker->>Geo index: read positions`;
  expect(rulesFor("", longer)).toEqual(["ask-supporting-step"]);
});
