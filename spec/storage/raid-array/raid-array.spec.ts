/** Grades raid-array against a flat list of blocks, and looks at what the disks hold. */
import {
  arg,
  call,
  defineSpec,
  equal,
  notIntegersIn,
  scripts,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/storage/raid-array/stub.ts";
import { sizeCases } from "./cases.ts";
import { FlatArray, ROWS, type Setup } from "./model.ts";

const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i);

function scriptsFor(disks: number) {
  const [row, block] = [upTo(ROWS), upTo(ROWS * (disks - 1))];
  const values = [1, 16, 0].map((step) => upTo(disks - 1).map((i) => step * (i + 1)));
  return scripts<Setup>({
    setup: { disks: [disks], start: ["used", "blank"] },
    writes: {
      write: [6, block, arg.integer(0, 255, [1, 2, 7, 0])],
      writeRow: [3, row, values],
      fail: [2, upTo(disks)],
      rebuild: [4],
    },
    reads: { read: [5, block], onDisks: [3, row] },
    maxSize: 400,
    historySteps: 400,
    // Each two slots die one after the other, with reads and writes in between.
    stories: upTo(disks).flatMap((first) =>
      upTo(disks).flatMap((second) =>
        [call("write", 0, 7), call("writeRow", 0, values[0])].map((write) => ({
          setup: { disks, start: "used" as const },
          steps: [
            call("fail", first),
            call("rebuild"),
            write,
            call("fail", second),
            call("write", 1, 9),
            call("rebuild"),
          ].flatMap((step) => [step, call("read", 0), call("read", 1)]),
        })),
      ),
    ),
  });
}

const diskOf = (bytes: number[]): Stub.Disk => ({
  read: (row) => bytes[row]!,
  write: (row, value) => void (bytes[row] = value),
});

defineSpec<typeof Stub>("raid-array", ({ RaidArray, ArrayFailedError }, check) => {
  const raid = system(
    { RaidArray, ArrayFailedError },
    (it, setup: Setup, { log }) => {
      const start = new FlatArray(setup);
      const rows = upTo(ROWS).map((row) => start.onDisks(row));
      const slots = upTo(setup.disks).map((slot) => rows.map((row) => Number(row[slot])));
      const dead = new Set<number[]>();
      const watched = (bytes: number[]): Stub.Disk => {
        const use = (verb: string, row: number): Stub.Disk => {
          if (dead.has(bytes)) log(`${verb} a dead disk`);
          if (!(row in bytes)) log(`${verb} row ${row}, which does not exist`);
          return diskOf(bytes);
        };
        return {
          read: (row) => use("reads", row).read(row),
          write: (row, value) => use("writes", row).write(row, value),
        };
      };
      const made = new it.RaidArray(slots.map(watched), ROWS);
      return withSteps(made, {
        fail: (slot: number) => {
          dead.add(slots[slot]!);
          made.fail(slot);
        },
        rebuild: () => {
          const spare = upTo(ROWS).fill(99);
          const result = made.rebuild(watched(spare));
          const slot = slots.findIndex((bytes) => dead.has(bytes));
          if (slot >= 0) slots[slot] = spare;
          return result;
        },
        onDisks: (row: number) => slots.map((bytes) => (dead.has(bytes) ? "dead" : bytes[row])),
      });
    },
    { ignores: ["write", "writeRow", "fail"], throws: ["ArrayFailedError"] },
  );
  const likeFlat = raid.against((setup) => new FlatArray(setup));
  const [three, five] = [scriptsFor(3), scriptsFor(5)];

  check.model(
    "layout",
    {
      claim: "each row holds its blocks and their XOR in the right slots",
      rule: [1, 2],
      points: 25,
      runs: 40,
      cases: sizeCases({ RaidArray }),
    },
    five.only("write", "writeRow", "read", "onDisks"),
    likeFlat,
  );

  check.model(
    "one-dead-disk",
    { claim: "reads and writes work without the dead disk", rule: 3, points: 25, runs: 60 },
    three.only("write", "writeRow", "fail", "read", "onDisks").with({ writes: { fail: [4, [0]] } }),
    likeFlat,
  );

  check.model(
    "matches-model",
    {
      claim: "the array survives one dead disk between rebuilds, and never two",
      rule: [3, 4, 5],
      points: 30,
    },
    three,
    likeFlat,
  );

  check.vector(
    "every-disk-in-turn",
    { claim: "no block is lost when each disk in turn dies and is rebuilt", rule: 4, points: 12 },
    [
      { disks: 4, rows: 1 },
      { disks: 16, rows: 40 },
      { disks: 3, rows: 12_001 },
      { disks: 7, rows: 49 },
    ],
    ({ disks, rows }) => {
      const array = new RaidArray(
        upTo(disks).map(() => diskOf(upTo(rows).fill(0))),
        rows,
      );
      const blocks = upTo(rows * (disks - 1));
      for (const block of blocks) array.write(block, (block + 1) % 256);
      for (const slot of upTo(disks)) {
        array.fail(slot);
        array.rebuild(diskOf(upTo(rows).fill(99)));
      }
      for (const block of blocks) {
        const value = (block + 1) % 256;
        equal(
          array.read(block),
          value,
          `read(${block}) after write(${block}, ${value}) and the rebuilds`,
        );
      }
    },
  );

  check.refuses(
    "bad-block",
    { claim: "a block that does not exist is a RangeError", rule: 7, points: 4, polish: true },
    {
      given: () =>
        new RaidArray(
          upTo(3).map(() => diskOf([0, 0])),
          2,
        ),
      unchanged: (array) => upTo(4).map((block) => array.read(block)),
      RangeError: notIntegersIn(0, 3).flatMap((block) => [
        call("read", block),
        call("write", block, 1),
      ]),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change an array", rule: 7, points: 4, runs: 15, polish: true },
    three.with({ setup: { start: ["used"] } }),
    raid,
  );
});
