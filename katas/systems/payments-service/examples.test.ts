import { startService } from "kata/harness/system";
import { expect, test } from "vitest";
import { createService } from "./stub.ts";

const shop = { merchant: "shop" };
const payment = { paymentId: "p1", merchant: "shop", cents: 1_000, card: "visa" };

test("charges a card and credits the merchant", async () => {
  const { client, wait } = startService(createService, { instances: 1 });
  await client.pay(payment);
  await client.pay({ ...payment, paymentId: "p2", card: "declined" });
  await wait(10_001);
  expect(await client.status({ paymentId: "p1" })).toBe("succeeded");
  expect(await client.status({ paymentId: "p2" })).toBe("failed");
  expect(await client.status({ paymentId: "p3" })).toBe(null);
  expect(await client.balance(shop)).toEqual({ paidCents: 1_000, refundedCents: 0 });
});

test("refunds no more than was paid", async () => {
  const { client, wait } = startService(createService, { instances: 1 });
  await client.pay(payment);
  await wait(10_001);
  await Promise.all(
    ["r1", "r2"].map((refundId) => client.refund({ paymentId: "p1", refundId, cents: 600 })),
  );
  await wait(10_001);
  expect(await client.balance(shop)).toEqual({ paidCents: 1_000, refundedCents: 600 });
});

test("charges once for a retry on another instance", async () => {
  const { clientOf, wait, world } = startService(createService);
  await clientOf(0).pay(payment);
  world.crash(0);
  await clientOf(1).pay(payment);
  await wait(10_001);
  expect(world.provider.transfers).toHaveLength(1);
});

test("finds a charge whose answer and webhook are both lost", async () => {
  const { client, wait, world } = startService(createService);
  world.request("pay", { ...payment, card: "silent-timeout" }, { tries: 1 });
  await wait(12_000);
  expect(await client.balance(shop)).toEqual({ paidCents: 1_000, refundedCents: 0 });
});

test("counts 250 payments to one merchant", async () => {
  const { client, wait } = startService(createService);
  for (let count = 0; count < 250; count += 1) {
    await client.pay({ ...payment, paymentId: `p${count}` });
    await wait(20);
  }
  await wait(10_001);
  expect(await client.balance(shop)).toEqual({ paidCents: 250_000, refundedCents: 0 });
});

test("accepts a payment during an outage, and retries it sparingly", async () => {
  const { client, wait, calls, world } = startService(createService);
  world.stopProvider(30_000);
  expect(await client.pay(payment)).toBe("pending");
  await wait(150_001);
  expect(await client.status({ paymentId: "p1" })).toBe("succeeded");
  expect(calls("provider")).toBeLessThan(40);
});
