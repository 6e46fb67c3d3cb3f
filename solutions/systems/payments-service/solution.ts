import type { Infra, LogRecord, Transfer } from "kata/kit";
import type {
  Balance,
  Payment,
  Refund,
  Service,
  Status,
} from "../../../katas/systems/payments-service/stub.ts";

const MIN_DELAY_MS = 1_000;
const MAX_DELAY_MS = 300_000;
/** Half of the 24 hours for which the provider remembers an idempotency key. */
const KEY_TRUSTED_MS = 12 * 3_600_000;

type Order = Payment | Refund;

/** Our record that money should move. It is stored before the provider is called, and changes only once. */
interface Intent {
  readonly merchant: string;
  readonly createdAtMs: number;
  readonly status: Status;
  /** The offset of the log record that made the status final. */
  readonly settledBy?: number;
}

interface Account extends Balance {
  /** The totals include the merchant's log records up to this offset. */
  readonly offset: number;
}

/**
 * A request only stores an intent and a job. The job asks the provider until it knows the outcome.
 * Outcomes go into the log, whose consumer settles each intent once and updates balances in batches.
 */
export function createService(infra: Infra): Service {
  const { db, queue, log, scheduler, random } = infra;

  async function accept(order: Order): Promise<Status> {
    const known = await readIntent(infra, order.paymentId, keyOf(order));
    if (known !== undefined) return known.status;
    // The job comes first: it can create a missing intent, but an intent without a job would never finish.
    await queue.send(JSON.stringify(order));
    return (await createIntent(infra, order)).status;
  }

  return {
    pay: accept,
    refund: accept,

    async status(request) {
      return (await readIntent(infra, request.paymentId, keyOf(request)))?.status ?? null;
    },

    async balance({ merchant }) {
      const { paidCents, refundedCents } = parseAccount(await db.get(`account:${merchant}`, ""));
      return { paidCents, refundedCents };
    },

    async onMessage(body) {
      const order = JSON.parse(body) as Order;
      const known = await readIntent(infra, order.paymentId, keyOf(order));
      const intent = known ?? (await createIntent(infra, order));
      if (intent.status !== "pending") return;
      const ageMs = scheduler.now() - intent.createdAtMs;
      // A rejection tells us nothing: the money may have moved or not.
      const transfer = await askProvider(infra, order, ageMs).catch(() => undefined);
      if (transfer !== undefined && transfer.status !== "pending") {
        await log.append(intent.merchant, JSON.stringify(transfer));
        return;
      }
      // Waiting in proportion to the age is exponential backoff without a counter.
      const backoffMs = Math.min(ageMs, MAX_DELAY_MS) * (1 - random.next() / 4);
      await queue.send(body, { delayMs: MIN_DELAY_MS + Math.round(backoffMs) });
    },

    async onWebhook(transfer) {
      if (transfer.status === "pending") return;
      const intent = await readIntent(infra, transfer.reference, transfer.idempotencyKey);
      if (intent?.status === "pending") await log.append(intent.merchant, JSON.stringify(transfer));
    },

    async onRecords({ records }) {
      const settles = await Promise.all(records.map((record) => settle(infra, record)));
      const entries = records.filter((_, index) => settles[index]);
      const merchants = new Set(entries.map(({ key }) => key));
      await Promise.all([...merchants].map((merchant) => post(infra, merchant, entries)));
    },
  };
}

/** The key of an intent's row, which is also its idempotency key at the provider. */
function keyOf({ refundId }: { paymentId: string; refundId?: string }): string {
  return refundId === undefined ? "charge" : `refund:${refundId}`;
}

async function readIntent({ db }: Infra, id: string, key: string): Promise<Intent | undefined> {
  const row = await db.get(`payment:${id}`, key);
  return row === undefined ? undefined : (JSON.parse(row) as Intent);
}

/** A refund that comes too early is stored as failed, so that a later retry cannot succeed. */
async function createIntent(infra: Infra, order: Order): Promise<Intent> {
  const { db, scheduler } = infra;
  const { paymentId } = order;
  const merchant = "card" in order ? order.merchant : await paidMerchant(infra, paymentId);
  const status = merchant === undefined ? "failed" : "pending";
  const intent: Intent = { status, merchant: merchant ?? "", createdAtMs: scheduler.now() };
  const row = { key: keyOf(order), value: JSON.stringify(intent), expect: null };
  if (await db.write(`payment:${paymentId}`, [row])) return intent;
  return (await readIntent(infra, paymentId, row.key))!;
}

async function paidMerchant(infra: Infra, paymentId: string): Promise<string | undefined> {
  const charge = await readIntent(infra, paymentId, "charge");
  return charge?.status === "succeeded" ? charge.merchant : undefined;
}

/** Makes the order's transfer, or finds it. The provider itself refuses to refund more than was paid. */
async function askProvider({ provider }: Infra, order: Order, ageMs: number): Promise<Transfer> {
  const request = { reference: order.paymentId, idempotencyKey: keyOf(order), cents: order.cents };
  if (ageMs > KEY_TRUSTED_MS) {
    const transfers = await provider.transfers(request.reference);
    const made = transfers.find((it) => it.idempotencyKey === request.idempotencyKey);
    if (made !== undefined) return made;
  }
  if ("card" in order) return await provider.charge({ ...request, card: order.card });
  return await provider.refund(request);
}

/** An outcome may be in the log several times. This is true for exactly one copy, at every delivery. */
async function settle(infra: Infra, { offset, body }: LogRecord): Promise<boolean> {
  const { reference, idempotencyKey: key, status } = JSON.parse(body) as Transfer;
  for (;;) {
    const intent = (await readIntent(infra, reference, key))!;
    if (intent.status !== "pending") return intent.settledBy === offset;
    const value = JSON.stringify({ ...intent, status, settledBy: offset });
    const change = { key, value, expect: JSON.stringify(intent) };
    if (await infra.db.write(`payment:${reference}`, [change])) return true;
  }
}

/** Adds a merchant's share of a batch in one write. The stored offset makes that safe to repeat. */
async function post({ db }: Infra, merchant: string, entries: LogRecord[]): Promise<void> {
  const row = await db.get(`account:${merchant}`, "");
  const account = { ...parseAccount(row) };
  for (const { key, offset, body } of entries) {
    if (key !== merchant || offset <= account.offset) continue;
    const { kind, status, cents } = JSON.parse(body) as Transfer;
    if (status === "succeeded") account[kind === "charge" ? "paidCents" : "refundedCents"] += cents;
    account.offset = offset;
  }
  const change = { key: "", value: JSON.stringify(account), expect: row ?? null };
  if (!(await db.write(`account:${merchant}`, [change]))) throw new Error("the account changed");
}

function parseAccount(row: string | undefined): Account {
  if (row === undefined) return { paidCents: 0, refundedCents: 0, offset: -1 };
  return JSON.parse(row) as Account;
}
