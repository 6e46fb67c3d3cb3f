/** Turns the steps of a timeline into calls on a pool and on its leases. */
import { verbatim, type Verbatim } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/databases/connection-pool/stub.ts";
import type { Setup } from "./inputs.ts";

export function openPool(
  it: typeof Stub,
  { validate, destroy, ...limits }: Setup,
  t: Timeline,
): Pick<Stub.ConnectionPool<unknown>, "stats"> {
  const [open, bad] = [new Set<Verbatim>(), new Set<Verbatim>()];
  /** In the order of the requests, so that a pick means the same for any design. */
  const leases = new Map<string, Stub.Lease<Verbatim> | undefined>();
  const released: [string, Stub.Lease<Verbatim>][] = [];
  let [made, usedSlots] = [0, 0];
  const connect = t.port<[], Verbatim>("create", {
    effect: () => {
      const connection = verbatim(`c${(made += 1)}`);
      open.add(connection);
      return connection;
    },
  });

  const pool = new it.ConnectionPool<Verbatim>({
    ...(limits as Pick<Setup, "max" | "acquireTimeoutMs">),
    scheduler: t.scheduler,
    create: () => {
      if (usedSlots >= limits.max) t.log("create is called without a free slot");
      const created = connect();
      usedSlots += 1;
      created.catch(() => (usedSlots -= 1));
      return created;
    },
    destroy: (connection) => {
      usedSlots -= 1;
      open.delete(connection);
      t.log(`destroy(${connection.text})`);
      if (destroy === "throws") throw new Error("destroy failed");
    },
    ...(validate && {
      validate: (connection: Verbatim) => {
        if (bad.has(connection) && validate === "throws") throw new Error("validate failed");
        return !bad.has(connection);
      },
    }),
  });
  for (const name of ["idle", "busy", "creating", "waiting"] as const)
    t.watch(name, () => pool.stats()[name]);

  const steps = {
    stats: () => pool.stats(),
    drain: () => pool.drain(),
    async acquire(id: string): Promise<Verbatim> {
      leases.set(id, undefined);
      const lease = await pool.acquire();
      leases.set(id, lease);
      bad.delete(lease.connection);
      return lease.connection;
    },
    release(pick: number, ...broken: [boolean?]): unknown {
      const held = [...leases].filter(([, lease]) => lease !== undefined);
      if (held.length === 0) return t.skip;
      const [id, lease] = held[pick % held.length]!;
      leases.delete(id);
      released.push([id, lease!]);
      t.log(`${id} releases ${lease!.connection.text}`);
      return lease!.release(...broken);
    },
    releaseAgain(...broken: [boolean?]): unknown {
      if (released.length === 0) return t.skip;
      const [id, lease] = released.at(-1)!;
      t.log(`${id} releases its lease again`);
      return lease.release(...broken);
    },
    spoilIdle(pick: number): unknown {
      const lent = new Set([...leases.values()].map((lease) => lease?.connection));
      const idle = [...open].filter((connection) => !lent.has(connection));
      if (idle.length === 0 || validate === undefined) return t.skip;
      bad.add(idle[pick % idle.length]!);
      return t.log(`${idle[pick % idle.length]!.text} stops passing validation`);
    },
  };
  return steps;
}
