import { expect, test } from "vitest";
import { aftermaths, type Damage, undamaged } from "./damage.ts";
import { FaultyDisk } from "./faulty-disk.ts";

const ones = (length: number): Uint8Array => new Uint8Array(length).fill(1);

/** What a file of 3 synced bytes and `unsynced` more holds after each kind of crash. */
function survivors(unsynced: number, kind: Damage): number[][] {
  const disk = new FaultyDisk();
  const file = disk.create("log");
  file.append(ones(3));
  file.sync();
  file.append(ones(unsynced));
  return aftermaths(disk, [kind]).map(({ reboot }) => {
    const found = reboot().open("log");
    return [...found.read(0, found.size)];
  });
}

test("files copy what is appended and read, and calls are recorded", () => {
  const disk = new FaultyDisk();
  const bytes = Uint8Array.of(1, 2, 3);
  const calls = disk.record(() => {
    const file = disk.create("b");
    expect([file.append(bytes), file.append(bytes)]).toEqual([0, 3]);
    bytes.fill(9);
    file.read(0, 6).fill(9);
    file.truncate(4);
  });
  expect([...disk.open("b").read(0, 4)]).toEqual([1, 2, 3, 1]);
  expect(calls.map(({ method, offset, length }) => `${method} ${offset} ${length}`)).toEqual([
    "create 0 0",
    "append 0 3",
    "append 3 3",
    "read 0 6",
    "truncate 4 2",
  ]);
});

test("misuse throws", () => {
  const disk = new FaultyDisk();
  const file = disk.create("a");
  expect(() => disk.create("a")).toThrow("already exists");
  expect(() => disk.create("A")).toThrow("bad file name");
  expect(() => file.read(0, 1)).toThrow(RangeError);
  expect(() => file.truncate(1)).toThrow(RangeError);
  disk.remove("a");
  expect(() => file.append(ones(1))).toThrow("was removed");
  expect(() => disk.open("a")).toThrow("does not exist");
  expect(() => new FaultyDisk({ appendOnly: true }).file("a").truncate(0)).toThrow(TypeError);
});

test("options make appends durable, or keep only the size", () => {
  const durable = new FaultyDisk({ syncsAppends: true }).file("a");
  const sink = new FaultyDisk({ discardsBytes: true }).file("a");
  for (const file of [durable, sink]) file.append(ones(2));
  expect([durable.unsyncedBytes, sink.unsyncedBytes]).toEqual([0, 2]);
  expect([...sink.read(0, 2)]).toEqual([0, 0]);
});

test("a crash keeps every prefix of the unsynced bytes", () => {
  expect(survivors(3, "prefix").map(({ length }) => length)).toEqual([3, 4, 5, 6]);
});

test.each<Damage>(["zeros", "garbage", "stale", "bit-flip"])(
  "%s damage spares synced bytes and the length, and stays affordable",
  (kind) => {
    for (const unsynced of [5, 1_500, 20_000]) {
      const states = survivors(unsynced, kind);
      expect(states.length).toBeLessThan(50);
      expect(states.filter((bytes) => bytes.every((byte) => byte === 1))).toHaveLength(1);
      for (const bytes of states) {
        expect([bytes.length, ...bytes.slice(0, 3)]).toEqual([3 + unsynced, 1, 1, 1]);
      }
    }
  },
);

test("sectors reach the disk in any order", () => {
  const sectors = survivors(1_500, "zeros").map(
    (bytes) => `${bytes[3]}${bytes[512]}${bytes[1024]}`,
  );
  expect(new Set(sectors).size).toBe(8);
});

test("a later file may survive while an earlier one is lost", () => {
  const disk = new FaultyDisk();
  for (const name of ["a", "b"]) disk.create(name).append(ones(1));
  const sizes = aftermaths(disk, ["prefix"]).map(({ reboot }) =>
    reboot()
      .files.map(({ size }) => size)
      .join(""),
  );
  expect(new Set(sizes)).toEqual(new Set(["00", "01", "10", "11"]));
});

test("disks that come from one crash share nothing", () => {
  const disk = new FaultyDisk({ syncsAppends: true });
  disk.create("a").append(ones(2));
  const { reboot } = undamaged(disk);
  const file = reboot().open("a");
  file.truncate(1);
  file.append(Uint8Array.of(7));
  expect([...reboot().open("a").read(0, 2)]).toEqual([1, 1]);
});
