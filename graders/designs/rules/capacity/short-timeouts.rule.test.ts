import { expect, test } from "vitest";
import { fails, findingsIn } from "../../../fixtures/findings.ts";
import { judgeToy, type ToyCase } from "../../../fixtures/toy-design.ts";

const task = { provider: { latency: "2 * second" } };
const tooShort = (box: string, usualMs: number) => [fails("timeout-too-short", { box, usualMs })];
const behind = (steps: string) => ({ get: `API->>Worker: [timeout=1s]\n${steps}` });
const call = "Worker->>Bank: call";

test.each<ToyCase>([
  [
    "of 1 s on a provider that takes 2 s",
    { get: "API->>Bank: call [timeout=1s]" },
    tooShort("Bank", 2_000),
  ],
  ["of 2 s on that provider", { get: "API->>Bank: call [timeout=2s]" }, []],
  [
    "with a fallback that always serves",
    { get: "API->>Bank: call [timeout=1s, fail=fallback]" },
    tooShort("Bank", 2_000),
  ],
  ["on a third party of unknown speed", { get: "API->>Bank: call other [timeout=20ms]" }, []],
  ["of 1 ms on a database", { get: "API->>DB: read settings [timeout=1ms]" }, tooShort("DB", 5)],
  [
    "of 3 ms on a database, which a fast machine meets",
    { get: "API->>DB: read settings [timeout=3ms]" },
    [],
  ],
  ["on a service that waits for the provider", behind(call), tooShort("Worker", 2_005)],
  ["on a service that answers first", behind(`Worker-->>API: 202\n${call}`), []],
  ["on a service that does not wait", behind("Worker-)Bank: call"), []],
  ["on a service that calls after a failure", behind(`opt failure\n${call}\nend`), []],
  ["on a service that calls only sometimes", behind(`opt [] new card\n${call}\nend`), []],
  [
    "on a service that calls on a miss",
    behind(`Worker->>Redis: read rates\nopt miss\n${call}\nWorker->>Redis: write rates\nend`),
    [],
  ],
  ["on a service that calls later, in a batch", behind(`loop every 1m\n${call}\nend`), []],
  [
    "of 3 s on two calls in turn",
    { get: `API->>Worker: [timeout=3s]\n${call}\n${call}` },
    tooShort("Worker", 4_005),
  ],
  [
    "of 3 s on two calls side by side",
    { get: `API->>Worker: [timeout=3s]\npar\n${call}\nand\n${call}\nend` },
    [],
  ],
])("a timeout %s", (_, toy, expected) => {
  const verdict = judgeToy({ task, ...toy, get: `API->>DB: read rows\n${toy.get}` });
  expect(findingsIn(verdict, "request.get")).toMatchObject(expected);
});
