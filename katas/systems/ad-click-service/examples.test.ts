import { startService } from "kata/harness/system";
import { expect, test } from "vitest";
import { createService } from "./stub.ts";

const MINUTE_MS = 60_000;
const adId = "shoes";

test("counts a late click in its own minute", async () => {
  const { client, world, wait } = startService(createService, { instances: 1 });
  const nowMs = world.clockMs;
  expect(await client.click({ clickId: "a", adId, atMs: nowMs })).toBe(true);
  await client.click({ clickId: "b", adId, atMs: nowMs });
  await client.click({ clickId: "c", adId, atMs: nowMs - 2 * MINUTE_MS });
  await wait(5_001);
  const fromMinute = Math.floor(nowMs / MINUTE_MS) - 2;
  expect(await client.counts({ adId, fromMinute, minutes: 3 })).toEqual([1, 0, 2]);
  expect(await client.total({ adId })).toBe(3);
});

test("refuses a click that is over a day old", async () => {
  const { client, world, wait } = startService(createService, { instances: 1 });
  const atMs = world.clockMs - 25 * 60 * MINUTE_MS;
  expect(await client.click({ clickId: "a", adId, atMs })).toBe(false);
  await wait(5_001);
  expect(await client.total({ adId })).toBe(0);
});

test("counts a click once, despite a copy and a rewind", async () => {
  const { client, clientOf, world, wait } = startService(createService);
  const click = { clickId: "a", adId, atMs: world.clockMs };
  await clientOf(0).click(click);
  expect(await clientOf(1).click(click)).toBe(true);
  await wait(5_001);
  world.rewindLog();
  await wait(5_001);
  expect(await client.total({ adId })).toBe(1);
});

test("counts 400 clicks with fewer calls to the table", async () => {
  const { client, world, wait, calls } = startService(createService);
  const atMs = world.clockMs;
  await Promise.all(
    Array.from({ length: 400 }, (_, at) => client.click({ clickId: `c${at}`, adId, atMs })),
  );
  await wait(5_001);
  expect(await client.total({ adId })).toBe(400);
  expect(calls("db")).toBeLessThan(400);
});

test("counts more clicks in one second than a row has room for", async () => {
  const { client, world, wait } = startService(createService);
  const atMs = world.clockMs;
  const ids = Array.from({ length: 1_200 }, (_, at) => String(at).padStart(16, "c"));
  await Promise.all(ids.map((clickId) => client.click({ clickId, adId, atMs })));
  await wait(5_001);
  expect(await client.total({ adId })).toBe(1_200);
});
