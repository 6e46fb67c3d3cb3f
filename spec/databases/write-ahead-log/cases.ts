/** Worked cases of `write-ahead-log`, for what random inputs do not reach. */
import { equal, FaultyDisk, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/write-ahead-log/stub.ts";

const newFile = (): Stub.LogFile => new FaultyDisk().file("log");

function commit(store: Stub.WalStore, writes: number, value: string): void {
  const tx = store.begin();
  for (const i of upTo(writes)) tx.set(`k${i}`, value);
  tx.commit();
}

/** A commit syncs only at its end, so a crash may damage any of its bytes. */
function judgeCrash(
  WalStore: typeof Stub.WalStore,
  writes: number,
  value: string,
  damage: (bytes: Uint8Array) => Uint8Array,
): void {
  const [file, crashed] = [newFile(), newFile()];
  commit(new WalStore(file), writes, value);
  crashed.append(damage(file.read(0, file.size)));
  crashed.sync();
  const store = new WalStore(crashed);
  const keys = store.keys();
  if (keys.length > 0)
    equal(
      keys.filter((key) => store.get(key) === value).length,
      writes,
      "intact writes of a commit that has not vanished",
    );
}

export function sizeCases({ WalStore }: Pick<typeof Stub, "WalStore">): WorkedCases {
  return {
    "one commit has 170 values of 64 KiB, and the store restarts": () => {
      const file = newFile();
      commit(new WalStore(file), 170, "x".repeat(65_536));
      equal(new WalStore(file).keys().length, 170, "the number of keys");
    },
    "one commit has 70,000 writes, and the store restarts": () => {
      let file = newFile();
      let tx = new WalStore(file).begin();
      // Commits of 10,000, 20,000 and 30,000 writes let `upTo` notice a slow commit before the largest.
      const starts = [10_000, 30_000, 60_000];
      for (const i of upTo(130_000)) {
        if (starts.includes(i)) {
          tx.commit();
          file = newFile();
          tx = new WalStore(file).begin();
        }
        tx.set(`${i}`, "x");
      }
      tx.commit();
      equal(new WalStore(file).keys().length, 70_000, "the number of keys");
    },
    "12,000 commits set a key each, and the store restarts": () => {
      const file = newFile();
      const store = new WalStore(file);
      for (const i of upTo(12_000)) {
        const tx = store.begin();
        tx.set(`k${i}`, "x");
        tx.commit();
      }
      equal(new WalStore(file).keys().length, 12_000, "the number of keys");
    },
  };
}

export function tornCases({ WalStore }: Pick<typeof Stub, "WalStore">): WorkedCases {
  return {
    "a crash cuts the last 3 bytes off a commit of 12,000 writes": () => {
      judgeCrash(WalStore, 12_000, "x", (bytes) => bytes.slice(0, -3));
    },
  };
}

export function damageCases({ WalStore }: Pick<typeof Stub, "WalStore">): WorkedCases {
  return {
    "a crash flips a bit in the middle of a commit of three values of 64 KiB": () => {
      judgeCrash(WalStore, 3, "x".repeat(65_536), (bytes) => {
        const middle = bytes.length >> 1;
        return bytes.with(middle, bytes[middle]! ^ 1);
      });
    },
  };
}
