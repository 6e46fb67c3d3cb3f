import { randomUUID } from "node:crypto";
import type { Queue } from "../../kit/infra.ts";
import type { Connections } from "./connect.ts";
import { LEASE_MS, REDELIVERY_MS, type Task } from "./leased-work.ts";
import { fromStored, toStored } from "./storable-text.ts";

/*
 * A job is a row with the time at which it is due. Taking a job only moves that time ahead, and its
 * worker keeps doing so. If the worker dies, the job comes due again.
 */

/** The method of the service that a job is for. */
type Handler = "onMessage" | "onWebhook";

export function postgresQueue({ sql, space }: Connections): Queue {
  return {
    async send(body, { delayMs = 0 } = {}) {
      await sql`
        insert into kata.service_jobs
        values (${space}, ${randomUUID()}, 'onMessage', ${Date.now() + delayMs}, ${toStored(body)})`;
    },
  };
}

export async function queueLength({ sql, space }: Connections): Promise<number> {
  const [{ count }] = await sql<[{ count: number }]>`
    select count(*)::int from kata.service_jobs where space = ${space} and handler = 'onMessage'`;
  return count;
}

/** Leases up to `count` jobs that are due. */
export async function takeJobs(
  { sql, space }: Connections,
  handler: Handler,
  count: number,
  handle: (body: string) => Promise<unknown>,
): Promise<Task[]> {
  const jobs = await sql<{ id: string; body: string }[]>`
    with due as materialized (
      select id from kata.service_jobs
      where space = ${space} and handler = ${handler} and due_ms <= ${Date.now()}
      order by due_ms limit ${count} for update skip locked
    )
    update kata.service_jobs set due_ms = ${Date.now() + LEASE_MS}
    where id = any (array(select id from due)) returning id, body`;
  const postpone = (id: string, ms: number): Promise<unknown> =>
    sql`update kata.service_jobs set due_ms = ${Date.now() + ms} where id = ${id}`;
  return jobs.map(({ id, body }) => ({
    run: () => handle(fromStored(body)),
    renew: () => postpone(id, LEASE_MS),
    giveBack: () => postpone(id, REDELIVERY_MS),
    finish: () => sql`delete from kata.service_jobs where id = ${id}`,
  }));
}
