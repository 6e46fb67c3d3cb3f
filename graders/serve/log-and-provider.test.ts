import fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import { PATIENCE, serveBothBackEnds, type BackEnd } from "../fixtures/both-back-ends.ts";
import { findServers } from "../fixtures/real-servers.ts";
import type { LogRecord } from "../kit/log.ts";
import type { Transfer } from "../kit/provider.ts";

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);
const append = async (it: BackEnd, key: string, body: string) =>
  (await it.call("log.append", key, body)).value as { partition: number; offset: number };
const order = (reference: string, card: string) => ({
  reference,
  card,
  idempotencyKey: "k",
  cents: 100,
});
const transfersOf = async (it: BackEnd, reference: string) =>
  (await it.call("provider.transfers", reference)).value as Transfer[];

/** What the probe's handlers have noted under a key or a reference, once there are `count` notes. */
function notes(it: BackEnd, name: string, count: number) {
  return vi.waitUntil(async () => {
    const rows = (await it.call("db.range", `notes ${name}`, { limit: 200 })).value as {
      value: string;
    }[];
    return rows.length >= count && rows.map(({ value }) => value);
  }, PATIENCE);
}

describe.skipIf(findServers() === undefined)("the simulator and PostgreSQL agree", () => {
  const onBoth = serveBothBackEnds("log-and-provider");

  test("on the partitions, offsets and text of records", async () => {
    const bodies = ["", "é試😀", "\0", "\ud800", '"\\', "null"];
    const answers = await onBoth(async (it, space) => {
      const all = [];
      for (const [at, body] of bodies.entries()) {
        const { partition, offset } = await append(it, space + (at % 3), body);
        const read = async (from: number, limit: number) =>
          (await it.call("log.read", partition, { from, limit })).value;
        all.push({
          partition,
          first: await read(0, 1),
          own: await read(offset, 500),
          later: await read(2 ** 40, 1),
        });
      }
      return all;
    });
    expect(answers).toMatchObject(
      bodies.map((body) => ({ first: [{ offset: 0 }], own: [{ body }], later: [] })),
    );
  });

  test("that rival appends leave no gap, and are delivered in the order of their offsets", async () => {
    const offsets = await onBoth(async (it, key) => {
      const places = await Promise.all(upTo(40).map((at) => append(it, key, `r${at}`)));
      const from = Math.min(...places.map(({ offset }) => offset));
      const records = (await it.call("log.read", places[0]!.partition, { from, limit: 500 }))
        .value as LogRecord[];
      expect(await notes(it, key, 40)).toEqual(records.map(({ body }) => body));
      return places.map(({ offset }) => offset - from).toSorted((a, b) => a - b);
    });
    expect(offsets).toEqual(upTo(40));
  });

  test.for([
    ["fails", ["fails", "fails", "next"]],
    ["hangs", ["hangs", "hangs", "next"]],
    ["stalls", ["stalls", "next"]],
  ] as const)("that a partition waits for a batch that %s", async ([body, expected]) => {
    const delivered = await onBoth(async (it, key) => {
      await append(it, key, body);
      await notes(it, key, 1);
      await append(it, key, "next");
      if (body === "hangs") await it.killAll();
      return await notes(it, key, expected.length);
    });
    expect(delivered).toEqual(expected);
  });

  test("on any charges and refunds", async () => {
    const step = fc.record({
      call: fc.constantFrom("provider.charge", "provider.refund"),
      idempotencyKey: fc.constantFrom("a", "b", "c", "'\\\""),
      cents: fc.constantFrom(0, 40, 100, 2 ** 50),
      card: fc.constantFrom("good", "declined", "closed", "stuck", "timeout"),
    });
    const plays = fc.sample(fc.array(step, { minLength: 6, maxLength: 8 }), {
      seed: 43,
      numRuns: 12,
    });
    const answers = await Promise.all(
      plays.map((steps) =>
        onBoth(async (it, reference) => {
          const all = [];
          for (const { call, ...request } of steps)
            all.push(await it.call(call, { ...request, reference }));
          return [all, await transfersOf(it, reference)];
        }),
      ),
    );
    for (const outcome of ['"succeeded","kind":"refund"', "failed", "pending", '"rejected":true'])
      expect(JSON.stringify(answers)).toContain(outcome);
  });

  test("that rivals charge once for one key, and refund no more than was charged", async () => {
    const statuses = await onBoth(async (it, reference) => {
      await Promise.all(upTo(8).map(() => it.call("provider.charge", order(reference, "good"))));
      await Promise.all(
        upTo(4).map((at) =>
          it.call("provider.refund", { reference, idempotencyKey: `r${at}`, cents: 40 }),
        ),
      );
      return (await transfersOf(it, reference)).map(({ status }) => status);
    });
    expect(statuses).toEqual(["succeeded", "succeeded", "succeeded", "failed", "failed"]);
  });

  test("that webhooks outlast the instances, and return after a rejection", async () => {
    const heard = await onBoth(async (it, space) => {
      await it.call("provider.charge", order(`${space}silent`, "silent"));
      await it.call("provider.charge", order(`${space}slow`, "slow"));
      await it.killAll();
      await it.call("provider.charge", { ...order(space, "timeout"), idempotencyKey: "fails" });
      return [
        (await notes(it, `${space}slow`, 3)).toSorted(),
        await notes(it, space, 2),
        await notes(it, `${space}silent`, 0),
      ];
    });
    expect(heard).toEqual([["pending", "succeeded", "succeeded"], ["succeeded", "succeeded"], []]);
  });
});
