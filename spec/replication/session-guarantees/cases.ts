/** Long logs, many replicas and many failures. Each server answers a read with its own name. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/session-guarantees/stub.ts";

const serverAt = (lsn: number, value: string): Stub.Primary & Stub.Replica => ({
  read: () => ({ value, lsn }),
  write: () => lsn,
  appliedLsn: () => lsn,
});

export function replicaCases(Session: typeof Stub.Session): WorkedCases {
  return {
    "only one of 1,100 replicas has applied the session's write": () => {
      for (const ready of [0, 550, 1_099]) {
        const replicas = Array.from({ length: 1_100 }, (_, i) =>
          serverAt(i === ready ? 5 : 4, `r${i}`),
        );
        const session = new Session({ primary: serverAt(5, "primary"), replicas });
        session.write("a", "A");
        equal(session.read("a"), `r${ready}`, "the server that is read");
      }
    },
  };
}

export function failureCases(Session: typeof Stub.Session): WorkedCases {
  return {
    "the only replica fails during 1,100 reads, and then works again": () => {
      const [replica, error] = [serverAt(1, "r1"), new Error("r1 is down")];
      let isDown = true;
      const reach = (): Stub.Replica => {
        if (isDown) throw error;
        return replica;
      };
      const session = new Session({
        primary: serverAt(1, "primary"),
        replicas: [{ read: (key) => reach().read(key), appliedLsn: () => reach().appliedLsn() }],
      });
      for (const i of upTo(1_100))
        equal(session.read("a"), "primary", `the server of read ${i + 1}`);
      isDown = false;
      equal(session.read("a"), "r1", "the server of the last read");
    },
  };
}

export function tokenCases(Session: typeof Stub.Session): WorkedCases {
  return {
    "a session writes to a long log, and continues from its token": () => {
      for (const lsn of [10, 37, 1_000, 65_537, 2 ** 31, 2 ** 32 + 1, Number.MAX_SAFE_INTEGER]) {
        const primary = serverAt(lsn, "primary");
        const first = new Session({ primary, replicas: [] });
        first.write("a", "A");
        for (const applied of [lsn - 1, lsn]) {
          const next = new Session({
            primary,
            replicas: [serverAt(applied, "r1")],
            token: first.token(),
          });
          equal(
            next.read("a"),
            applied < lsn ? "primary" : "r1",
            `the server that is read after write ${lsn}, with r1 at ${applied}`,
          );
        }
      }
    },
  };
}
