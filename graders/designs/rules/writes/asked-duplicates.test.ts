import { expect, test } from "vitest";
import { findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy } from "../../../fixtures/toy-design.ts";

const putTask = { mustFollow: ["write index"], ways: [{ "write rows": 1, "write index": 1 }] };
const QUEUED = "API->>Kafka: send\nKafka-)Worker: deliver [ack=after]";
const ROWS = "Worker->>DB: write rows";
const INDEX = "Worker->>Search: write index";

function crashRules(steps: readonly string[]): string[] {
  const verdict = judgeToy({ putTask, put: [QUEUED, ...steps].join("\n") });
  return findingsIn(verdict, "crash").map(({ rule }) => rule);
}

test.for(["key=caller", "guard=state", "mode=insert"])(
  "a redelivery must get past %s, so kata asks whether it stops there",
  (attribute) => {
    const rulesWith = (more: string) => crashRules([`${ROWS} [${attribute}${more}]`, INDEX]);
    expect(rulesWith("")).toEqual(["ask-duplicate-stops"]);
    expect(rulesWith(", onConflict=stop")).toEqual(["dual-write"]);
    expect(rulesWith(", onConflict=continue")).toEqual([]);
  },
);

test.for([
  ["the write has no key", [ROWS, INDEX]],
  ["the keyed write comes last", [INDEX, `${ROWS} [key=caller]`]],
  [
    "a relay does the rest",
    [`${ROWS} [key=caller]`, "DB-)Kafka: relay", "Kafka-)Worker: deliver [ack=after]", INDEX],
  ],
] as const)("kata does not ask if %s", ([, steps]) => {
  expect(crashRules(steps)).toEqual([]);
});
