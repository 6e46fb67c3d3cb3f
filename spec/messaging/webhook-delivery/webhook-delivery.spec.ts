/** Judges `webhook-delivery` by the rules in katas/messaging/webhook-delivery/README.md. */
import fc from "fast-check";
import { badOptions, defineSpec } from "kata/harness";
import { asyncSystem } from "kata/harness/async";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/messaging/webhook-delivery/stub.ts";
import { backlogCases, changeCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { NaiveWebhooks } from "./model.ts";
import { leavesNoTimer, openSender, verifiesRequests } from "./system.ts";

defineSpec<typeof Stub>("webhook-delivery", ({ Webhooks }, check) => {
  const sender = asyncSystem({ Webhooks }, openSender, { ignores: ["subscribe"] });
  const likeNaive = sender.against({ Webhooks: NaiveWebhooks });

  check.timeline(
    "own-lane",
    {
      claim: "each subscriber has its own queue and slots",
      rule: [1, 2],
      points: 22,
      runs: 5,
      cases: backlogCases({ Webhooks }),
    },
    inputs.lanes,
    likeNaive,
  );

  check.timeline(
    "attempts",
    { claim: "only a 2xx that comes in time is a success", rule: 3, points: 15, runs: 5 },
    inputs.endings,
    likeNaive,
  );

  check.timeline(
    "retries",
    { claim: "a failed delivery waits without a slot, or is dead", rule: 4, points: 18, runs: 8 },
    inputs.outages,
    likeNaive,
  );

  check.timeline(
    "signature",
    { claim: "each attempt is signed when it starts", rule: [5, 6], points: 15, runs: 5 },
    inputs.signed,
    sender.refereedBy(verifiesRequests),
  );

  check.timeline(
    "resubscribe",
    {
      claim: "a new URL applies to older events too",
      rule: 6,
      points: 8,
      runs: 6,
      cases: changeCases({ Webhooks }),
    },
    inputs.moves,
    likeNaive,
  );

  check.timeline(
    "matches-model",
    { claim: "every delivery follows the rules", rule: [1, 2, 3, 4, 6], points: 14, runs: 5 },
    inputs.mixed,
    likeNaive,
  );

  const polish = { rule: 8, points: 2, polish: true };
  check.timeline(
    "no-residue",
    { claim: "ended deliveries leave no timers", ...polish, runs: 4 },
    inputs.leftovers,
    sender.refereedBy(leavesNoTimer),
  );

  check.timeline(
    "odd-ids",
    { claim: "any string can be a subscriber's ID", ...polish, runs: 1 },
    inputs.oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "changed arguments and other instances have no effect", ...polish, runs: 2 },
    fc.constantFrom(1_000, 300).map(inputs.retried),
    sender,
  );

  const good: Stub.WebhookOptions = {
    scheduler: new VirtualScheduler(),
    post: async () => 200,
    sign: () => "",
    onDead: () => undefined,
    parallel: 1,
    timeoutMs: 1,
    retryMs: [],
  };
  check.throws(
    "bad-input",
    { claim: "an option out of range is a RangeError", ...polish },
    badOptions(
      "Webhooks",
      { parallel: [1, 100], timeoutMs: [1, 1e9], "retryMs[1]": [1, 1e9] },
      ({ "retryMs[1]": delayMs = 1, ...changes }) =>
        new Webhooks({ ...good, ...changes, retryMs: [1, delayMs] }),
    ),
  );
});
