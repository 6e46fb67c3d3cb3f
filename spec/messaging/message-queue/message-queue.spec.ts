/** Judges `message-queue` by the rules in katas/messaging/message-queue/README.md. */
import { badOptions, call, defineSpec, notIntegersIn, system, withSteps } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/message-queue/stub.ts";
import { backlogCases, crowdCases, lookalikeCases, receiptCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { naive } from "./model.ts";
import { openQueues } from "./system.ts";

const MAX = Number.MAX_SAFE_INTEGER;

defineSpec<typeof Stub>("message-queue", ({ MessageQueue, QueueFullError }, check) => {
  const queues = system({ MessageQueue, QueueFullError }, openQueues, {
    throws: ["QueueFullError"],
  });
  const likeNaive = queues.against(naive);

  check.model(
    "model",
    {
      claim: "every call returns what a naive one-list queue returns",
      rule: [1, 2, 3, 4, 5, 6, 9, 10],
      points: 25,
      runs: 30,
      swarmRuns: 50,
      cases: backlogCases({ MessageQueue }),
    },
    inputs.mixed,
    likeNaive,
  );

  check.model(
    "never-lost",
    {
      claim: "a message that is not acknowledged comes back, here or as a dead letter",
      rule: [3, 5, 7, 8],
      points: 13,
      runs: 20,
    },
    inputs.expiries,
    likeNaive,
  );

  check.model(
    "one-owner",
    {
      claim: "a message has one consumer at a time, and only that consumer can settle it",
      rule: [3, 4, 5],
      points: 10,
      runs: 20,
      cases: receiptCases({ MessageQueue }),
    },
    inputs.rivals,
    likeNaive,
  );

  check.model(
    "group-order",
    {
      claim: "a group's messages are received one at a time, in send order",
      rule: [3, 6, 10],
      points: 15,
      runs: 40,
    },
    inputs.groups,
    likeNaive,
  );

  check.model(
    "stale-receipts",
    {
      claim: "a receipt stops working at its deadline, which extend moves",
      rule: [1, 4, 5],
      points: 10,
      runs: 30,
    },
    inputs.deadlines,
    likeNaive,
  );

  check.model(
    "dead-letter",
    {
      claim: "exhausted messages move to the dead-letter queue in order, as it has room",
      rule: [7, 8, 9],
      points: 12,
      runs: 40,
      cases: crowdCases({ MessageQueue }),
    },
    inputs.deadLetters,
    likeNaive,
  );

  check.model(
    "full",
    {
      claim: "messages in any state count toward maxSize",
      rule: 9,
      points: 5,
      runs: 10,
      replaces: "full-and-input",
    },
    inputs.full,
    likeNaive,
  );

  check.model(
    "backward-clock",
    { claim: "a clock that steps back stands still", rule: 14, points: 2, runs: 20, polish: true },
    inputs.backward,
    likeNaive,
  );

  check.model(
    "hostile-groups",
    {
      claim: "any string is a group, or an unknown receipt",
      rule: 14,
      points: 1,
      runs: 1,
      polish: true,
      cases: lookalikeCases({ MessageQueue }),
    },
    inputs.hostile,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a queue", rule: 11, points: 3, runs: 8, polish: true },
    inputs.basic,
    queues,
  );

  const build = (changes: object): Stub.MessageQueue<string> =>
    new MessageQueue({ clock: new VirtualClock(), ...changes });
  const badDelays = notIntegersIn(0, 900_000);
  check.rejects(
    "bad-input",
    { claim: "a bad argument is refused and changes nothing", rule: 12, points: 4, polish: true },
    {
      given: () => {
        const queue = build({});
        for (const body of ["A", "B"]) queue.send(body);
        const { receipt } = queue.receive()[0]!;
        const real = (name: string): string => (name === "unknown" ? name : receipt);
        return withSteps(queue, {
          nack: (name: string, ms: number) => queue.nack(real(name), ms),
          extend: (name: string, ms: number) => queue.extend(real(name), ms),
        });
      },
      unchanged: (queue) => queue.counts(),
      RangeError: [
        call("send", "C", { group: "" }),
        ...badDelays.map((delayMs) => call("send", "C", { delayMs })),
        ...notIntegersIn(1, 10).map((max) => call("receive", max)),
        ...["a valid receipt", "unknown"].flatMap((name) => [
          ...badDelays.map((ms) => call("nack", name, ms)),
          ...notIntegersIn(1, MAX).map((ms) => call("extend", name, ms)),
        ]),
      ],
    },
    [
      ...badOptions(
        "MessageQueue",
        { visibilityMs: [1, MAX], maxReceives: [1, MAX], maxSize: [1, MAX] },
        (changes) => build({ deadLetter: build({}), ...changes }),
      ).filter((it) => !/max\w+: Infinity/.test(it.call)),
      {
        call: "new MessageQueue({ clock, maxReceives: 3 })",
        error: ["TypeError", "RangeError"],
        run: () => build({ maxReceives: 3 }),
      },
    ],
  );
});
