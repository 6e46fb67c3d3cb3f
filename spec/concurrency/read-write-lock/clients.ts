/** Turns the steps of a timeline into what the clients of one lock do, and tracks who holds it. */
import { verbatim } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/concurrency/read-write-lock/stub.ts";
import { type Client, type Clients, formatWait } from "./laws.ts";

type Handle = Stub.ReadHandle | Stub.WriteHandle;
interface Actor extends Client {
  handle?: Handle;
}

/** Without `hasConflicts`, nobody asks for an upgrade while another one waits. */
export function openClients(it: typeof Stub, t: Timeline, hasConflicts: boolean): Clients {
  const lock = new it.ReadWriteLock();
  const clients: Actor[] = [];
  const refusals = new Set<unknown>();
  let spent: Actor | undefined;
  let arrivals = 0;
  const upgrader = (): Actor | undefined => clients.find(({ wants }) => wants === "upgrade");
  t.watch("the queue", () => {
    const first = clients.filter(({ wants }) => wants).slice(0, 3);
    const waits = first.map((waiter) => formatWait(waiter, clients)).join("; ");
    return verbatim(waits ? `[${waits}]` : "empty");
  });

  const ask = async (
    client: Actor,
    request: () => Promise<Handle>,
    isConflict = false,
  ): Promise<void> => {
    try {
      client.handle = await request();
      client.holds = client.wants === "read" ? "read" : "write";
    } catch (error) {
      if (isConflict && error instanceof it.UpgradeConflictError) refusals.add(error);
      throw error;
    } finally {
      client.wants = undefined;
      for (const other of clients) if (other.behind === client) other.behind = undefined;
    }
  };
  const arrive =
    (wants: "read" | "write") =>
    (name: string): Promise<void> => {
      clients.push({ name, arrival: (arrivals += 1), wants, behind: upgrader() });
      return ask(clients.at(-1)!, () => lock[wants]());
    };
  const holder = (pick: number, kind?: Client["holds"]): Actor | undefined => {
    const able = clients.filter(({ holds, wants }) => !wants && holds === (kind ?? holds));
    return able[pick % able.length];
  };

  return {
    clients,
    refusals,
    read: arrive("read"),
    write: arrive("write"),
    release(pick: number): unknown {
      const client = holder(pick);
      if (!client) return t.skip;
      t.log(`${client.name} releases`);
      [spent] = clients.splice(clients.indexOf(client), 1);
      return client.handle!.release();
    },
    releaseSpent(): unknown {
      if (!spent) return t.skip;
      t.log(`${spent.name} releases its spent handle`);
      return spent.handle!.release();
    },
    upgrade(pick: number): unknown {
      const [client, behind] = [holder(pick, "read"), upgrader()];
      if (!client || (behind && !hasConflicts)) return t.skip;
      t.log(`${client.name} asks to upgrade`);
      if (!behind) spent = { ...client };
      client.wants = "upgrade";
      return ask(client, () => (client.handle as Stub.ReadHandle).upgrade(), behind !== undefined);
    },
    downgrade(): unknown {
      const client = holder(0, "write");
      if (!client) return t.skip;
      t.log(`${client.name} downgrades`);
      spent = { ...client };
      client.holds = "read";
      return void (client.handle = (client.handle as Stub.WriteHandle).downgrade());
    },
  };
}
