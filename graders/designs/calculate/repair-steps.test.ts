import { expect, test } from "vitest";
import { blockingFindings } from "../../fixtures/blocking-findings.ts";

test.for([
  ["Matcher", ["acknowledged-too-early"]],
  ["Payment worker", []],
] as const)("a lost charge, and a job whose message goes to %s", ([consumer, expected]) => {
  const job = `loop every 5s
    Matcher->>Trips DB: read trips [state=pending]
    Matcher->>Trips DB: write outbox
    Trips DB-)Kafka: relay
    Kafka-)${consumer}: deliver [ack=after]
  end`;
  const edits: [string, string][] = [
    ["Payment worker: deliver [ack=after]", "Payment worker: deliver [ack=before]"],
    ["loop every 1m", `${job}\nloop every 1m`],
  ];
  expect(blockingFindings("uber", edits)).toEqual(expected);
});
