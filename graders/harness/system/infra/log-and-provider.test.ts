import { describe, expect, test } from "vitest";
import type { Infra, LogBatch, Transfer } from "../../../kit/index.ts";
import { startService } from "../start-service.ts";

describe("the log", () => {
  function start(rejections = 0) {
    const batches: number[][] = [];
    const running = startService(({ log }: Infra) => ({
      append: (body: string) => log.append("key", body),
      read: (partition: number) => log.read(partition, { from: 1, limit: 1 }),
      async onRecords({ records }: LogBatch) {
        if (batches.push(records.map(({ offset }) => offset)) <= rejections) throw new Error("no");
      },
    }));
    return { ...running, batches };
  }

  test("hands out a key's records in order, and again after a rewind", async () => {
    const { client, wait, world, batches } = start();
    const { partition } = await client.append("a");
    expect(await client.append("b")).toEqual({ partition, offset: 1 });
    await wait(1_000);
    await client.append("c");
    await wait(1_000);
    world.rewindLog(2);
    await wait(1_000);
    expect(batches).toEqual([[0, 1], [2], [1, 2]]);
    expect(await client.read(partition)).toEqual([{ offset: 1, key: "key", body: "b" }]);
  });

  test("a rejected batch comes again, with the records that have arrived since", async () => {
    const { client, wait, batches } = start(1);
    await client.append("a");
    await wait(400);
    await client.append("b");
    await wait(2_000);
    expect(batches).toEqual([[0], [0, 1]]);
  });
});

describe("the provider", () => {
  function start() {
    const webhooks: string[] = [];
    const running = startService(({ provider }: Infra) => ({
      charge: (card: string) =>
        provider.charge({ reference: "o", idempotencyKey: "k", cents: 100, card }).then(
          ({ status }) => status,
          () => "unknown",
        ),
      refund: async (cents: number) =>
        (await provider.refund({ reference: "o", idempotencyKey: `r${cents}`, cents })).status,
      list: async (reference: string) =>
        (await provider.transfers(reference)).map(({ status }) => status),
      onWebhook: async ({ status }: Transfer) => void webhooks.push(status),
    }));
    return { ...running, webhooks };
  }

  test.each([
    ["good", "succeeded", "succeeded", ["succeeded"]],
    ["declined", "failed", "failed", ["failed"]],
    ["slow-declined", "pending", "failed", ["failed", "failed", "pending"]],
    ["stuck", "pending", "pending", []],
    ["timeout-silent", "unknown", "succeeded", []],
  ])("a %s card is %s at first, and %s after 5 s", async (card, first, later, told) => {
    const { client, wait, webhooks } = start();
    expect(await client.charge(card)).toBe(first);
    await wait(5_000);
    expect([await client.list("o"), webhooks]).toEqual([[later], told]);
  });

  test("forgets an idempotency key after 24 hours", async () => {
    const { client, world } = start();
    const counts = [];
    for (const hours of [0, 23, 1]) {
      world.skipTime(hours * 3_600_000, "time passes");
      await client.charge("good");
      counts.push(world.provider.transfers.length);
    }
    expect(counts).toEqual([1, 1, 2]);
  });

  test("lists the calls that it refused, too", async () => {
    const { client, world } = start();
    await client.charge("good");
    world.stopProvider(1_000);
    expect(await client.charge("good")).toBe("unknown");
    const call = { name: "provider.charge", reference: "o" };
    expect(world.providerCalls).toMatchObject([call, call]);
  });

  test("the world is not quiet during a call", async () => {
    const { client, wait, world } = start();
    const charged = client.charge("good");
    await wait(20);
    expect(world.isQuiet).toBe(false);
    await charged;
    expect(world.isQuiet).toBe(true);
  });

  test("refunds no more than was charged", async () => {
    const { client } = start();
    await client.charge("good");
    const statuses = [await client.refund(60), await client.refund(41), await client.refund(40)];
    expect(statuses).toEqual(["succeeded", "failed", "succeeded"]);
  });
});
