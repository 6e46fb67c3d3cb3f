/** Worked cases of `write-ahead-log`, for what random inputs do not reach. */
import { equal, FaultyDisk, onShortStack, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/databases/write-ahead-log/stub.ts";

const newFile = (): Stub.LogFile => new FaultyDisk().file("log");

function commit(store: Stub.WalStore, writes: number, value: string): void {
  const tx = store.begin();
  for (const i of upTo(writes)) tx.set(`k${i}`, value);
  tx.commit();
}

function fileWith(WalStore: typeof Stub.WalStore, writes: number, value: string): Stub.LogFile {
  const file = newFile();
  commit(new WalStore(file), writes, value);
  return file;
}

/** `file` holds one commit. A commit syncs only at its end, so a crash may damage any of its bytes. */
function judgeCrash(
  WalStore: typeof Stub.WalStore,
  file: Stub.LogFile,
  writes: number,
  value: string,
  damage: (bytes: Uint8Array) => Uint8Array,
): void {
  const crashed = newFile();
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
    "one commit has 161 values of 64 KiB, and the store restarts": () => {
      const file = fileWith(WalStore, 161, "x".repeat(65_536));
      equal(new WalStore(file).keys().length, 161, "the number of keys");
    },
    "with most of the stack in use, one commit has 66,000 writes; the store restarts, or a crash cuts its last 3 bytes off":
      () => {
        let file = newFile();
        let tx = new WalStore(file).begin();
        // Commits of 10,000 and 29,000 writes let `upTo` notice a slow commit before the largest.
        const starts = [10_000, 39_000];
        for (const i of upTo(105_000)) {
          if (starts.includes(i)) {
            tx.commit();
            file = newFile();
            tx = new WalStore(file).begin();
          }
          tx.set(`${i}`, "x");
        }
        onShortStack(() => {
          tx.commit();
          equal(new WalStore(file).keys().length, 66_000, "the number of keys");
        });
        judgeCrash(WalStore, file, 66_000, "x", (bytes) => bytes.slice(0, -3));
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

export function swapCases({ WalStore }: Pick<typeof Stub, "WalStore">): WorkedCases {
  return {
    'keys() lists 1,100 keys, and then one commit deletes "k5" and sets "k5a"': () => {
      const store = new WalStore(newFile());
      commit(store, 1_100, "x");
      store.keys();
      const tx = store.begin();
      tx.delete("k5");
      tx.set("k5a", "x");
      tx.commit();
      const listed = store.keys().filter((key) => key === "k5" || key === "k5a");
      equal(listed, ["k5a"], "which of the two keys() lists");
    },
  };
}

export function falsyErrorCases({ WalStore }: Pick<typeof Stub, "WalStore">): WorkedCases {
  const syncThrows = (thrown: unknown) => (): void => {
    const file = newFile();
    let isBroken = false;
    const store = new WalStore({
      get size() {
        return file.size;
      },
      append: (bytes) => file.append(bytes),
      read: (offset, length) => file.read(offset, length),
      truncate: (size) => file.truncate(size),
      sync() {
        if (isBroken) throw thrown;
        file.sync();
      },
    });
    const tx = store.begin();
    tx.set("a", "1");
    isBroken = true;
    equal(
      doesThrow(() => tx.commit()),
      true,
      "whether commit() throws",
    );
    equal(
      doesThrow(() => store.get("a")),
      true,
      'whether get("a") throws after that',
    );
  };
  return { "sync throws undefined": syncThrows(undefined), "sync throws null": syncThrows(null) };
}

function doesThrow(run: () => unknown): boolean {
  try {
    run();
    return false;
  } catch {
    return true;
  }
}

export function tornCases({ WalStore }: Pick<typeof Stub, "WalStore">): WorkedCases {
  return {
    "a crash cuts the last 3 bytes off a commit of 12,000 writes": () => {
      judgeCrash(WalStore, fileWith(WalStore, 12_000, "x"), 12_000, "x", (bytes) =>
        bytes.slice(0, -3),
      );
    },
  };
}

export function damageCases({ WalStore }: Pick<typeof Stub, "WalStore">): WorkedCases {
  return {
    "a crash flips a bit in the middle of a commit of three values of 64 KiB": () => {
      const value = "x".repeat(65_536);
      judgeCrash(WalStore, fileWith(WalStore, 3, value), 3, value, (bytes) => {
        const middle = bytes.length >> 1;
        return bytes.with(middle, bytes[middle]! ^ 1);
      });
    },
  };
}
