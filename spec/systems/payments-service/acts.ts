import type { Act, Data, OwnLimit, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/payments-service/stub.ts";
import { LEAVES, RECOVERY_MS, type Customers } from "./customers.ts";

type Stage = Scene<Service, Customers>;
type PaymentsAct = Act<Service, Customers>;

const BIG_MERCHANT = "megastore";
/** Past the deadline of every transfer that is not stuck, with a webhook and without. */
const DUE_MS = 15_000;
const SILENT_DUE_MS = 36_000;
const STUCK_MS = 15 * 60_000;
const AUDIT_MS = 2_000;
const AUDITED = { settleMs: DUE_MS + AUDIT_MS, maxP99Ms: 1_000 };
/** Each of these is one card in 40. */
const ODD_CARDS = ["declined", "slow", "silent", "timeout"];

export const history: Data<Service, Customers> = {
  forMs: 15_000 + DUE_MS,
  load: ({ world, users }) =>
    world.arrivals(40, [0, 15_000], () => users.pay({ merchant: BIG_MERCHANT })),
};

/** Each buyer pays, and looks at the status a second later. */
function buyers(
  { world, users }: Stage,
  perSecond: number,
  endMs: number,
  merchant?: string,
): void {
  world.arrivals(perSecond, [0, endMs], () => {
    const order = users.pay({
      merchant: merchant ?? `shop${world.random.below(10 * perSecond)}`,
      cents: 500 + world.random.below(10_000),
      card: ODD_CARDS[world.random.below(40)] ?? "visa",
    });
    world.after(1_000, () => users.askStatus(order));
  });
}

function refunds({ world, users }: Stage, perSecond: number, endMs: number): void {
  let next = 0;
  world.arrivals(perSecond, [0, endMs], () => users.refund(users.history[next++]!.payment, 300));
}

/** Asks for up to 20 balances, and then for up to 500 statuses from all parts of the act. */
function audit({ world, users }: Stage, atMs: number): void {
  const sample = <Item>(
    items: Item[],
    max: number,
    fromMs: number,
    ask: (item: Item) => void,
  ): void => {
    const count = Math.min(max, items.length);
    for (let index = 0; index < count; index += 1) {
      const share = index / count;
      world.after(fromMs + (share * AUDIT_MS) / 2, () =>
        ask(items[Math.round(share * items.length)]!),
      );
    }
  };
  world.after(atMs, () => {
    const merchants = new Set([BIG_MERCHANT, ...users.orders.map((it) => it.payment.merchant)]);
    sample([...merchants], 20, 0, (merchant) => world.request("balance", { merchant }));
    sample(users.orders, 500, AUDIT_MS / 2, (order) => users.askStatus(order));
  });
}

function providerCalls(limit: number): OwnLimit<Service, Customers> {
  return {
    label: "provider calls per transfer",
    unit: "times",
    limit,
    measure: ({ world, users }) => world.providerCalls.length / users.orders.length,
    explain({ world }) {
      const timesMs = new Map<string, number[]>();
      for (const { reference, atMs } of world.providerCalls) {
        if (!timesMs.has(reference)) timesMs.set(reference, []);
        timesMs.get(reference)!.push(atMs);
      }
      const [reference, worst] = [...timesMs].reduce((a, b) => (b[1].length > a[1].length ? b : a));
      const seconds = worst.map((ms) => ((ms - worst[0]!) / 1_000).toFixed(1));
      return [
        `the provider was called ${worst.length} times about ${reference}`,
        `the first calls came at ${seconds.slice(0, 5).join(", ")} s`,
        `the last calls came at ${seconds.slice(-5).join(", ")} s`,
        "to meet the limit, ask from one job for each transfer, and double its delay up to 30 s or more, with any jitter",
      ];
    },
  };
}

export const steady: PaymentsAct = {
  story:
    "An ordinary day: 15 payments and 3 refunds a second. The big merchant's balance is read 15 times a second.",
  endMs: 5_000,
  ...AUDITED,
  maxBytesPerRequest: 4_000,
  limits: [providerCalls(4)],
  play(stage) {
    const { world } = stage;
    buyers(stage, 15, 5_000);
    refunds(stage, 3, 5_000);
    world.arrivals(15, [0, 5_000], () => world.request("balance", { merchant: BIG_MERCHANT }));
    audit(stage, 5_000 + DUE_MS);
  },
};

export const hotMerchant: PaymentsAct = {
  story:
    "The big merchant has a sale: for 10 s, it takes 60 payments a second, and reads its balance twice a second. This act has 256 shards.",
  endMs: 10_000,
  // With fewer shards, chance would decide whether the parts of a split ledger share one.
  model: { shards: 256 },
  ...AUDITED,
  dial: { what: "payments a second", amount: 60 },
  play(stage) {
    const { world, amount } = stage;
    buyers(stage, amount, 10_000, BIG_MERCHANT);
    world.arrivals(2, [0, 10_000], () => world.request("balance", { merchant: BIG_MERCHANT }));
    audit(stage, 10_000 + DUE_MS);
  },
};

export const moreMachines: PaymentsAct = {
  story:
    "50 payments a second go to many merchants, while every call to the table takes 40 ms longer. Then the same at 8 times the size, where the log has as many partitions as before.",
  warmUpMs: 500,
  endMs: 2_000,
  ...AUDITED,
  secondSize: 8,
  dial: { what: "payments a second", amount: 50 },
  play(stage) {
    stage.world.slowDb(40, 2_000 + DUE_MS);
    buyers(stage, stage.amount, 2_000);
    audit(stage, 2_000 + DUE_MS);
  },
};

export const longUptime: PaymentsAct = {
  story:
    "One instance runs for 104 s. Eight times a second, a new merchant takes a payment, checks it, refunds it and reads its balance. For half of the cards, the call that makes a transfer rejects at once although the money moves, and no webhook arrives.",
  endMs: 104_000,
  model: { instances: 1 },
  maxP99Ms: 1_000,
  maxMemoryGrowth: 200,
  play({ world, users }) {
    world.arrivals(8, [0, 101_000], () => {
      const merchant = `shop${users.orders.length}`;
      const order = users.pay({
        merchant,
        card: world.random.below(2) === 0 ? "visa" : "silent-timeout",
      });
      world.after(1_500, () => users.askStatus(order));
      world.after(2_000, () => users.refund(order.payment, 300));
      world.after(2_500, () => world.request("balance", { merchant }));
    });
  },
};

export const restarts: PaymentsAct = {
  story:
    "At 30 payments and 3 refunds a second, the instances crash one after the other, some messages come twice, and each partition of the log repeats its last 20 records. A third of the buyers never retry, and their webhooks are lost.",
  endMs: 6_000,
  ...AUDITED,
  settleMs: SILENT_DUE_MS + AUDIT_MS,
  model: { duplicateShare: 0.2 },
  maxP99Ms: 1_500,
  play(stage) {
    const { world, users } = stage;
    buyers(stage, 20, 6_000);
    refunds(stage, 3, 6_000);
    world.arrivals(10, [0, 6_000], () =>
      users.pay({ merchant: BIG_MERCHANT, card: "slow-silent" }, LEAVES),
    );
    for (const slot of [0, 1, 2, 3]) world.after(2_000 + 800 * slot, () => world.crash(slot));
    world.after(5_500, () => world.rewindLog(20));
    audit(stage, 6_000 + DUE_MS);
    audit(stage, 6_000 + SILENT_DUE_MS);
  },
};

/** The provider is in trouble from the first second until the traffic ends. */
function troubled(
  perSecond: number,
  forMs: number,
  begin: (stage: Stage) => void,
): Omit<PaymentsAct, "story"> {
  const endMs = 1_000 + forMs;
  return {
    endMs,
    settleMs: RECOVERY_MS + AUDIT_MS,
    maxP99Ms: 1_000,
    // A design that polls goes on for the whole recovery.
    model: { maxCalls: 400_000 },
    limits: [providerCalls(25)],
    play(stage) {
      buyers(stage, perSecond, endMs);
      refunds(stage, 1, endMs);
      stage.users.excuse(endMs);
      stage.world.after(1_000, () => begin(stage));
      audit(stage, endMs + RECOVERY_MS + 1);
    },
  };
}

export const slowProvider: PaymentsAct = {
  story: "At 20 payments and a refund a second, the provider answers 3 s slower for 10 s.",
  ...troubled(20, 10_000, ({ world }) => world.slowProvider(3_000, 10_000)),
};

export const providerDown: PaymentsAct = {
  story: "At 3 payments and a refund a second, the provider is down for a minute.",
  ...troubled(3, 60_000, ({ world }) => world.stopProvider(60_000)),
};

export const stuckPayments: PaymentsAct = {
  story:
    "On one instance, 20 payments stay pending at the provider for 15 minutes, and half of them get no webhook. Their buyers ask for the status 200 times each, and the instance restarts once.",
  endMs: 55_000,
  settleMs: 2 * STUCK_MS,
  model: { instances: 1, maxCalls: 500_000 },
  maxP99Ms: 1_000,
  limits: [providerCalls(150)],
  play(stage) {
    const { world, users } = stage;
    world.arrivals(10, [0, 2_000], () => {
      const order = users.pay({ card: users.orders.length % 2 === 0 ? "stuck" : "stuck-silent" });
      world.arrivals(4, [1_000, 51_000], () => users.askStatus(order));
    });
    world.after(100_000, () => world.crash(0));
    audit(stage, STUCK_MS + DUE_MS);
    audit(stage, 2 * STUCK_MS + SILENT_DUE_MS);
  },
};
