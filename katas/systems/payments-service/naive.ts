import type { Infra, Transfer } from "kata/kit";
import type { Balance, Payment, Refund, Service, Status } from "./stub.ts";

const FIRST_CHECK_MS = 1_000;

type Order = Payment | Refund;

/** Our record that money should move. It is stored before the provider is called. */
interface Intent {
  readonly merchant: string;
  readonly status: Status;
}

/** A request calls the provider and posts the outcome. A job finishes whatever the request could not. */
export function createService(infra: Infra): Service {
  const { db, queue, provider } = infra;

  async function readIntent(paymentId: string, key: string): Promise<Intent | undefined> {
    const row = await db.get(`payment:${paymentId}`, key);
    return row === undefined ? undefined : (JSON.parse(row) as Intent);
  }

  async function firstIntent(order: Order): Promise<Intent> {
    if ("card" in order) return { merchant: order.merchant, status: "pending" };
    const charge = await readIntent(order.paymentId, "charge");
    if (charge?.status !== "succeeded") return { merchant: "", status: "failed" };
    return { merchant: charge.merchant, status: "pending" };
  }

  /** Stores the order's intent unless it exists, and returns its status. */
  async function record(order: Order): Promise<Status> {
    const known = await readIntent(order.paymentId, keyOf(order));
    if (known !== undefined) return known.status;
    const intent = await firstIntent(order);
    const row = { key: keyOf(order), value: JSON.stringify(intent), expect: null };
    const isNew = await db.write(`payment:${order.paymentId}`, [row]);
    return isNew ? intent.status : await record(order);
  }

  /** Looks for the transfer before making it, because the provider forgets idempotency keys. */
  async function execute(order: Order): Promise<Status> {
    const { paymentId: reference, cents } = order;
    const request = { reference, idempotencyKey: keyOf(order), cents };
    const transfers = await provider.transfers(reference);
    const made = transfers.find((it) => it.idempotencyKey === request.idempotencyKey);
    if (made !== undefined) return await settle(made);
    if ("card" in order) return settle(await provider.charge({ ...request, card: order.card }));
    return settle(await provider.refund(request));
  }

  /** The status changes last, so the job keeps trying until the ledger has the entry. */
  async function settle(transfer: Transfer): Promise<Status> {
    const { reference, idempotencyKey: key, status } = transfer;
    const intent = (await readIntent(reference, key))!;
    if (intent.status !== "pending" || status === "pending") return intent.status;
    if (status === "succeeded") await post(intent.merchant, transfer);
    await db.write(`payment:${reference}`, [{ key, value: JSON.stringify({ ...intent, status }) }]);
    return status;
  }

  /** The entry and the new total are one write, so a transfer counts once. */
  async function post(merchant: string, { id, kind, cents }: Transfer): Promise<void> {
    const partition = `ledger:${merchant}`;
    const entry = { key: `entry:${id}`, value: `${kind} ${cents}`, expect: null };
    do {
      const row = await db.get(partition, "total");
      const balance = parseBalance(row);
      balance[kind === "charge" ? "paidCents" : "refundedCents"] += cents;
      const total = { key: "total", value: JSON.stringify(balance), expect: row ?? null };
      if (await db.write(partition, [entry, total])) return;
    } while ((await db.get(partition, entry.key)) === undefined);
  }

  async function accept(order: Order): Promise<Status> {
    await queue.send(JSON.stringify(order), { delayMs: FIRST_CHECK_MS });
    const status = await record(order);
    return status === "pending" ? await execute(order) : status;
  }

  return {
    pay: accept,
    refund: accept,

    async status(request) {
      return (await readIntent(request.paymentId, keyOf(request)))?.status ?? null;
    },

    async balance({ merchant }) {
      return parseBalance(await db.get(`ledger:${merchant}`, "total"));
    },

    async onWebhook(transfer) {
      await settle(transfer);
    },

    async onMessage(body) {
      const order = JSON.parse(body) as Order;
      if ((await record(order)) !== "pending") return;
      if ((await execute(order)) === "pending") throw new Error("still pending");
    },
  };
}

/** The key of an intent's row, which is also its idempotency key at the provider. */
function keyOf({ refundId }: { paymentId: string; refundId?: string }): string {
  return refundId === undefined ? "charge" : `refund:${refundId}`;
}

function parseBalance(row: string | undefined): Balance {
  return row === undefined ? { paidCents: 0, refundedCents: 0 } : (JSON.parse(row) as Balance);
}
