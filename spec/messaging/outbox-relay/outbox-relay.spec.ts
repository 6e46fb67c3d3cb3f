/** Judges `outbox-relay`. Rules are those of katas/messaging/outbox-relay/README.md. */
import { badOptions, defineSpec } from "kata/harness";
import { play } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/outbox-relay/stub.ts";
import { backlogCases, inboxCases, ownerCases } from "./cases.ts";
import { driveInboxes } from "./inbox-driver.ts";
import * as inputs from "./inputs.ts";
import { driveRelays } from "./relay-driver.ts";

defineSpec<typeof Stub>("outbox-relay", (subject, check) => {
  const judge = async (input: inputs.Scenario | inputs.Mail, isRude = false): Promise<void> => {
    if ("keep" in input) await play((stage) => driveInboxes(subject, input, stage, isRude));
    else
      await play((stage) => driveRelays(subject, input, stage, isRude), {
        picks: input.picks ?? [],
      });
  };

  check.property(
    "matches-model",
    { claim: "ticks publish just what was committed", rule: [1, 2, 4, 8], points: 20, runs: 25 },
    inputs.calm,
    judge,
  );

  check.property(
    "key-order",
    {
      claim: "a failed publish holds back only its key",
      rule: [2, 3, 4],
      points: 16,
      runs: 30,
      cases: backlogCases(subject),
    },
    inputs.faulty("rejects", [60]),
    judge,
  );

  check.property(
    "no-loss",
    { claim: "no message is lost, wherever a relay crashes", rule: [3, 5], points: 15, runs: 25 },
    inputs.faulty("crashes", [100, 99, 60]),
    judge,
  );

  check.property(
    "two-relays",
    {
      claim: "relays respect each other's leases, and lose nothing",
      rule: 5,
      points: 15,
      runs: 50,
      cases: ownerCases(subject),
    },
    inputs.rivals,
    judge,
  );

  check.property(
    "overlapping-ticks",
    { claim: "overlapping ticks publish each message once", rule: 6, points: 5, runs: 20 },
    inputs.overlapping,
    judge,
  );

  check.property(
    "effect-once",
    {
      claim: "work takes effect once, through duplicates and failures",
      rule: 7,
      points: 15,
      runs: 40,
    },
    inputs.troubled,
    judge,
  );

  check.property(
    "inbox-bounds",
    {
      claim: "each consumer remembers its last IDs, in few rows",
      rule: [7, 8],
      points: 8,
      runs: 30,
      cases: inboxCases(subject),
    },
    inputs.plentiful,
    judge,
  );

  check.vector(
    "odd-names",
    { claim: "any string is a key, an ID or a consumer", rule: 9, points: 2, polish: true },
    [inputs.oddKeys, inputs.oddNames, inputs.alikeNames],
    (input) => judge(input),
  );

  check.vector(
    "copies-options",
    {
      claim: "the caller may overwrite options after passing them",
      rule: 9,
      points: 2,
      polish: true,
    },
    [inputs.slowBatch, inputs.twoMessages],
    (input) => judge(input, true),
  );

  const db: Stub.Db = { transaction: () => new Promise(() => {}) };
  const options = {
    db,
    broker: { publish: async () => {} },
    clock: new VirtualClock(),
    owner: "A",
    batch: 1,
    leaseMs: 1,
  };
  check.throws(
    "bad-input",
    { claim: "a bad number is refused", rule: 10, points: 2, polish: true },
    [
      ...badOptions(
        "OutboxRelay",
        { batch: [1, 1e9], leaseMs: [1, 1e9] },
        (changes) => new subject.OutboxRelay({ ...options, ...changes }),
      ),
      ...badOptions(
        "Inbox",
        { keep: [1, 1e9] },
        (changes) => new subject.Inbox({ db, consumer: "mail", keep: 1, ...changes }),
      ),
    ],
  );
});
