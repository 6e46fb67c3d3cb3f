/** Worked cases for `cqrs-projection`: sizes and values that its generators do not reach. */
import { equal, within, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/messaging/cqrs-projection/stub.ts";
import { FakeFeed, FakeStore, history } from "./fakes.ts";

/** One event for the key "a" at each position. */
function feedOf(positions: readonly number[]): Stub.Feed {
  return {
    stable: () => positions.at(-1)!,
    read: (after, max) =>
      positions
        .filter((it) => it > after)
        .slice(0, max)
        .map((position) => ({ position, key: "a", data: "add" })),
  };
}

export function feedCases({
  ProjectionRunner,
}: Pick<typeof Stub, "ProjectionRunner">): WorkedCases {
  return {
    "events at 9, 10, 5 × 10^9 and 2^50 are applied one by one, with a restart after each": () => {
      const positions = [9, 10, 5e9, 2 ** 50];
      const options = {
        feed: feedOf(positions),
        store: new FakeStore(),
        projection: history(1),
        batch: 1,
      };
      for (const position of positions) {
        new ProjectionRunner(options).tick();
        equal(new ProjectionRunner(options).position(), position, "position()");
      }
    },
  };
}

export function batchCases({
  ProjectionRunner,
}: Pick<typeof Stub, "ProjectionRunner">): WorkedCases {
  return {
    "12,001 events are counted in batches of 12,000": () => {
      const runner = new ProjectionRunner({
        feed: feedOf(Array.from({ length: 12_001 }, (_, i) => i + 1)),
        store: new FakeStore(),
        projection: { version: 1, apply: (row) => Number(row ?? 0) + 1 },
        batch: 12_000,
      });
      equal(
        [runner.tick(), runner.tick(), runner.query("a")],
        [12_000, 1, 12_001],
        "two ticks, and the count",
      );
    },
  };
}

export function cleanUpCases({
  ProjectionRunner,
}: Pick<typeof Stub, "ProjectionRunner">): WorkedCases {
  return {
    "version 1 has 20 rows; versions 3 and 7 abandon their rebuilds halfway, and 12 finishes":
      () => {
        const options = { feed: new FakeFeed(), store: new FakeStore(), batch: 10 };
        for (let i = 0; i < 20; i += 1) options.feed.write(`key${i}`, "add");
        for (const version of [1, 1, 3, 7, 12, 12])
          new ProjectionRunner({ ...options, projection: history(version) }).tick();
        within(options.store.rowCount, 1, 25, "rows in the store");
      },
  };
}

export function versionCases({
  ProjectionRunner,
}: Pick<typeof Stub, "ProjectionRunner">): WorkedCases {
  return {
    "versions 9, 10, 12, 100 and 2^32 + 100 each get two ticks for two events": () => {
      const options = { feed: feedOf([1, 2]), store: new FakeStore(), batch: 1 };
      let live = "v9: 1";
      for (const version of [9, 10, 12, 100, 2 ** 32 + 100]) {
        const runner = new ProjectionRunner({ ...options, projection: history(version) });
        runner.tick();
        equal(runner.query("a"), live, `the row after one tick of version ${version}`);
        runner.tick();
        live = `v${version}: 1 2`;
        equal(runner.query("a"), live, "the row after its second tick");
      }
    },
  };
}
