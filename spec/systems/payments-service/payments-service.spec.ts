import { defineSpec } from "kata/harness";
import { systemChecks } from "kata/harness/system";
import type * as Stub from "../../../katas/systems/payments-service/stub.ts";
import {
  history,
  hotMerchant,
  longUptime,
  moreMachines,
  providerDown,
  restarts,
  slowProvider,
  steady,
  stuckPayments,
} from "./acts.ts";
import { Customers } from "./customers.ts";
import {
  expiredKeys,
  partialRefunds,
  payments,
  pendingTransfers,
  retriedPayments,
  retriedRefunds,
  unknownOutcomes,
} from "./scenarios.ts";

defineSpec<typeof Stub>("payments-service", (_, check) => {
  const { scenarios, act } = systemChecks<Stub.Service, Customers>(check, {
    model: { shards: 64 },
    users: (world, earlier) => new Customers(world, earlier),
    data: history,
  });

  scenarios(
    "pays",
    {
      claim: "a payment is charged, and the ledger agrees with the provider",
      rule: [1, 3, 4, 5],
      points: 8,
      runs: 20,
    },
    payments,
  );
  scenarios(
    "refunds",
    {
      claim: "refunds succeed until the payment is used up",
      rule: [1, 2, 3, 4, 5],
      points: 8,
      runs: 20,
    },
    partialRefunds,
  );
  scenarios(
    "charges-once",
    {
      claim: "a payment is charged and counted once, whatever failed",
      rule: [1, 2, 3, 4, 5, 6],
      points: 8,
      runs: 1,
    },
    retriedPayments,
  );
  scenarios(
    "refunds-once",
    {
      claim: "a refund is paid and counted once, whatever failed",
      rule: [1, 2, 3, 4, 5, 6],
      points: 6,
      runs: 1,
    },
    retriedRefunds,
  );
  scenarios(
    "unknown-outcomes",
    {
      claim: "money that moved reaches the ledger, even if nobody asks again",
      rule: [1, 2, 3, 4, 5, 6, 7],
      points: 10,
      runs: 1,
    },
    unknownOutcomes,
  );
  scenarios(
    "webhooks",
    {
      claim: "a pending transfer ends as it does at the provider, whatever its webhooks do",
      rule: [1, 2, 3, 4, 5, 6, 8],
      points: 8,
      runs: 1,
    },
    pendingTransfers,
  );
  scenarios(
    "expired-keys",
    {
      claim: "a late retry moves no money, even after the provider has forgotten its key",
      rule: [1, 2, 3, 4, 5, 6, 8],
      points: 4,
      runs: 3,
    },
    expiredKeys,
  );

  act(
    "steady",
    { claim: "a balance does not cost more as its history grows", rule: 9, points: 6 },
    steady,
  );
  act(
    "hot-merchant",
    { claim: "one merchant's sale does not overload a shard", rule: 9, points: 10 },
    hotMerchant,
  );
  act(
    "more-machines",
    { claim: "8 times the machines serve 8 times the payments", rule: 9, points: 4 },
    moreMachines,
  );
  act(
    "long-uptime",
    { claim: "an instance forgets the payments that are finished", rule: 9, points: 4 },
    longUptime,
  );
  act(
    "slow-provider",
    { claim: "buyers do not wait for a slow provider", rule: 10, points: 7 },
    slowProvider,
  );
  act(
    "provider-down",
    { claim: "an outage loses no payment, and causes no storm of retries", rule: 10, points: 8 },
    providerDown,
  );
  act(
    "stuck-payments",
    { claim: "a long wait costs few calls, and a webhook ends it promptly", rule: 10, points: 5 },
    stuckPayments,
  );
  act(
    "restarts",
    {
      claim: "the ledger still agrees with the provider after every instance has crashed",
      rule: 10,
      points: 4,
    },
    restarts,
  );
});
