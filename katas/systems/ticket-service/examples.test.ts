import { startService } from "kata/harness/system";
import { expect, test } from "vitest";
import { createService } from "./stub.ts";

const eventId = "gig";

test("sells held seats, and shows them on the map", async () => {
  const { client, wait } = startService(createService, { instances: 1 });
  await client.createEvent({ eventId, seatCount: 4 });
  await client.hold({ eventId, holdId: "h1", fanId: "ann", seats: [0, 1] });
  await client.hold({ eventId, holdId: "h2", fanId: "bob", seats: [3] });
  expect(await client.buy({ eventId, holdId: "h1" })).toBe(true);
  await wait(3_001);
  expect(await client.seatMap({ eventId })).toBe("ss.h");
});

test("gives a seat to only one of two who ask at once", async () => {
  const { client } = startService(createService, { instances: 1 });
  await client.createEvent({ eventId, seatCount: 4 });
  const answers = await Promise.all([
    client.hold({ eventId, holdId: "h1", fanId: "ann", seats: [0, 1] }),
    client.hold({ eventId, holdId: "h2", fanId: "bob", seats: [1, 2] }),
  ]);
  expect(answers.filter((answer) => answer === "taken")).toHaveLength(1);
});

test("frees the seats of an expired or released hold", async () => {
  const { client, wait } = startService(createService, { instances: 1 });
  await client.createEvent({ eventId, seatCount: 4 });
  await client.hold({ eventId, holdId: "h1", fanId: "ann", seats: [0] });
  await wait(10_001);
  expect(await client.hold({ eventId, holdId: "h2", fanId: "bob", seats: [0] })).toBeTypeOf(
    "number",
  );
  expect(await client.buy({ eventId, holdId: "h1" })).toBe(false);
  await client.release({ eventId, holdId: "h2" });
  expect(await client.hold({ eventId, holdId: "h3", fanId: "cy", seats: [0] })).toBeTypeOf(
    "number",
  );
});

test("gives late retries on another instance the first answers", async () => {
  const { clientOf, world, wait } = startService(createService);
  const request = { eventId, holdId: "h1", fanId: "ann", seats: [0, 1] };
  await clientOf(0).createEvent({ eventId, seatCount: 4 });
  const expiresAtMs = await clientOf(0).hold(request);
  await clientOf(0).buy({ eventId, holdId: "h1" });
  world.crash(0);
  await wait(60_000);
  expect(await clientOf(1).hold(request)).toBe(expiresAtMs);
  expect(await clientOf(1).buy({ eventId, holdId: "h1" })).toBe(true);
});

test("serves 200 maps with few calls to the table", async () => {
  const { client, calls } = startService(createService);
  await client.createEvent({ eventId, seatCount: 4 });
  for (let look = 0; look < 200; look += 1) expect(await client.seatMap({ eventId })).toBe("....");
  expect(calls("db")).toBeLessThan(100);
});

test("makes the last of ten fans wait for their turn", async () => {
  const { client, world, wait } = startService(createService);
  await client.createEvent({ eventId, seatCount: 4, admitsPerSecond: 1 });
  const turns = await Promise.all(
    Array.from({ length: 10 }, (_, at) => client.join({ eventId, fanId: `fan${at}` })),
  );
  const lastMs = Math.max(...turns);
  const fanId = `fan${turns.indexOf(lastMs)}`;
  expect(await client.join({ eventId, fanId })).toBe(lastMs);
  expect(await client.hold({ eventId, holdId: "h1", fanId, seats: [0] })).toBe("wait");
  await wait(lastMs - world.clockMs + 1);
  expect(await client.hold({ eventId, holdId: "h2", fanId, seats: [0] })).toBeTypeOf("number");
});
