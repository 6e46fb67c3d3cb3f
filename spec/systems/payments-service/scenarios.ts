import type { Scenarios, Scene } from "kata/harness/system";
import type { Payment, Service } from "../../../katas/systems/payments-service/stub.ts";
import { LEAVES, type Customers } from "./customers.ts";

type Stage = Scene<Service, Customers>;
type Step = (scene: Stage & { readonly via: number }) => void;
type Family = Scenarios<Service, Customers, string>;

/** Just past the deadline of a transfer that is never pending. */
const DUE_MS = 10_500;
/** Past the deadline of a transfer that is pending for 2 s and gets no webhook. */
const SILENT_DUE_MS = 36_000;
/** `hash32` gives the first two the same value with seed 0. The last two differ only in case. */
const SIMILAR_IDS = ["qr6n", "q11rm", "Q11RM"];
const FIRST: Payment = { paymentId: "first", merchant: "shop", cents: 100_000, card: "visa" };

/** The first payment of a scenario has a fixed ID, so that a refund can come before it. */
function pays(details: Partial<Payment> = {}, options = {}): Step {
  return ({ users, via }) => {
    const isFirst = users.orders.every(({ refund }) => refund !== undefined);
    users.pay({ ...(isFirst && FIRST), ...details }, { via, ...options });
  };
}

/** Refunds the latest payment. */
function refunds(cents: number, options = {}): Step {
  return ({ users, via }) =>
    users.refund(users.orders.at(-1)?.payment ?? FIRST, cents, { via, ...options });
}

/** A buyer returns three items of the same price: two together, and one a moment later. */
const refundEqualItems: Step = ({ world, users }) => {
  // No other refunds can use up this payment.
  const { payment } = users.pay({ cents: 10_000_000 });
  for (const atMs of [DUE_MS, DUE_MS, DUE_MS + 1_500])
    world.after(atMs, () => users.refundExactly(payment, 250));
};

const retry: Step = ({ users, via }) =>
  users.orders.slice(-2).forEach((it) => users.send(it, { via }));
const status: Step = ({ users, via }) =>
  users.orders.slice(-1).forEach((it) => users.askStatus(it, via));
const balance: Step = ({ world, via }) => world.request("balance", { merchant: "shop" }, { via });

function paidWith(card: string): (stage: Stage) => void {
  return ({ world, users }) => {
    const order = users.pay({ ...FIRST, card });
    world.after(900, () => users.askStatus(order));
  };
}

/** Balances come first, so that a service cannot wait for `status` to bring its ledger up to date. */
function checkBooks({ world, users }: Stage): void {
  for (const merchant of new Set(users.orders.map(({ payment }) => payment.merchant)))
    world.request("balance", { merchant });
  for (const order of new Set([...users.orders.slice(0, 4), ...users.orders.slice(-4)]))
    users.askStatus(order, 1);
}

const AUDITED = { settleMs: 16_000, ending: checkBooks, maxSteps: 2 };
const ONE_SERVER = {
  ...AUDITED,
  instances: 1,
  faults: false,
  maxSteps: 7,
  pausesMs: [0, 10, 100, 1_500, DUE_MS],
} as const;

export const payments: Family = {
  ...ONE_SERVER,
  steps: {
    pay: pays(),
    payDeclined: pays({ card: "declined" }),
    payOtherShop: pays({ merchant: "Shop", cents: 3_000_000_001 }),
    paySimilarIds: ({ users }) => {
      for (const paymentId of SIMILAR_IDS)
        if (users.orders.every((it) => it.payment.paymentId !== paymentId))
          users.pay({ paymentId });
    },
    askUnknown: ({ world }) => {
      world.request("status", { paymentId: "first" });
      world.request("status", { paymentId: "first", refundId: "r1" });
    },
    status,
    balance,
  },
  stories: [
    ["askUnknown", "balance", 100, "pay", 200, "askUnknown", DUE_MS, "balance", "status"],
    ["pay", "pay", "payOtherShop", "pay"],
    ["payDeclined", 30, "balance"],
    ["paySimilarIds"],
  ],
};

export const partialRefunds: Family = {
  ...ONE_SERVER,
  steps: {
    pay: pays(),
    payDeclined: pays({ card: "declined" }),
    payWithClosedCard: pays({ card: "closed" }),
    refundHalf: refunds(50_000),
    refundMost: refunds(70_000),
    refundLittle: refunds(100),
    refundEqualItems,
    status,
    balance,
  },
  stories: [
    ["pay", DUE_MS, "refundHalf", DUE_MS, "status", 500, "refundHalf", DUE_MS, "refundLittle"],
    ["pay", DUE_MS, "refundMost", "refundHalf", DUE_MS, "refundLittle"],
    ["pay", DUE_MS, "refundLittle", "refundHalf", "pay", DUE_MS, "refundLittle"],
    ["payWithClosedCard", DUE_MS, "refundHalf", 30, "balance"],
    ["refundLittle", 100, "payDeclined", DUE_MS, "refundHalf"],
    ["refundEqualItems", DUE_MS],
    ["pay", DUE_MS, "refundLittle", DUE_MS, "status", 500, "refundLittle"],
  ],
};

export const retriedPayments: Family = {
  ...AUDITED,
  steps: {
    pay: pays(),
    payDeclined: pays({ card: "declined" }),
    retry,
    status,
    refund: refunds(100),
  },
  history: { steps: ["pay"] },
  stories: [["pay", "retry@2", 100, "pay@2"]],
};

export const retriedRefunds: Family = {
  ...AUDITED,
  opening: paidWith("visa"),
  steps: { refundLittle: refunds(100), refundMost: refunds(70_000), retry, status },
  history: { steps: ["refundLittle"] },
  stories: [["refundMost", "retry@2", "refundMost@2", 1_500, "status"]],
};

export const unknownOutcomes: Family = {
  ...AUDITED,
  steps: {
    payAndLeave: pays({ card: "silent" }, LEAVES),
    payTimesOut: pays({ card: "silent-timeout" }, LEAVES),
    declineTimesOut: pays({ card: "silent-timeout-declined" }),
    refundAndLeave: refunds(100, LEAVES),
    status,
  },
  history: { steps: [] },
  outages: ["provider", "db"],
  settleMs: SILENT_DUE_MS,
  stories: [
    ["payTimesOut"],
    ["payAndLeave", 1_000, "status@2", DUE_MS, "refundAndLeave", 1_000, "status@2"],
    ["declineTimesOut", 1_500, "status"],
  ],
};

export const pendingTransfers: Family = {
  ...AUDITED,
  steps: {
    paySlowly: pays({ card: "slow" }),
    declineSlowly: pays({ card: "slow-declined" }),
    payWithoutWebhook: pays({ card: "slow-silent" }),
    refund: refunds(100),
    retry,
    status,
    balance,
  },
  history: { steps: [] },
  outages: ["provider", "db"],
  settleMs: SILENT_DUE_MS,
  stories: [
    ["paySlowly", 1_000, "balance", 1_550, "status", 250, "status@2"],
    ["declineSlowly"],
    ["payWithoutWebhook"],
  ],
};

/** Waits for a quiet moment, since no design can cope with a call that takes a day to arrive. */
function skipADay(stage: Stage, patienceMs = 3_000): void {
  const { world, users } = stage;
  if (!world.isQuiet && patienceMs > 0)
    return world.after(7, () => skipADay(stage, patienceMs - 7));
  world.skipTime(25 * 3_600_000, "25 hours pass");
  for (const order of users.orders) users.send(order);
}

/**
 * Charges, and then their refunds, are still pending when the provider forgets their keys. Every
 * request is then retried, including the refunds that came before their payments had succeeded.
 */
export const expiredKeys: Family = {
  ...AUDITED,
  faults: false,
  opening(stage) {
    const { world, users } = stage;
    for (const card of ["stuck-closed", "stuck-silent-timeout"]) {
      const { payment } = users.pay({ card });
      world.after(1_000, () => users.refund(payment, 50));
      for (const cents of [100, 200]) world.after(30_000, () => users.refund(payment, cents));
    }
    users.refund(FIRST, 50);
    world.after(2_000, () => users.pay(FIRST));
    for (const atMs of [15_000, 45_000]) world.after(atMs, () => skipADay(stage));
  },
  steps: { retry, status },
  settleMs: 45_000 + SILENT_DUE_MS,
};
