import { randomUUID } from "node:crypto";
import type { Fragment } from "postgres";
import { DEFAULT_MODEL } from "../../harness/system/model.ts";
import { hash32 } from "../../kit/hash32.ts";
import type { Log, LogBatch, LogRecord } from "../../kit/log.ts";
import { MAX_LOG_RECORDS } from "../../model/background-limits.ts";
import type { Note } from "../fleet.ts";
import type { Connections } from "./connect.ts";
import { LEASE_MS, REDELIVERY_MS, type Task } from "./leased-work.ts";
import { reportingFailures } from "./server-failure.ts";
import { fromStored, toStored } from "./storable-text.ts";

/** The pause between two batches of a partition. */
const LINGER_MS = 250;

export function postgresLog({ sql, space }: Connections, note: Note): Log {
  const partitions = DEFAULT_MODEL.logPartitions;
  const calls: Omit<Log, "partitions"> = {
    async append(key, body) {
      const partition = hash32(key, 0) % partitions;
      const [{ offset }] = await sql<[{ offset: number }]>`
        select kata.append(${space}, ${partition}, ${key}, ${toStored(body)})::float8 as "offset"`;
      return { partition, offset };
    },
    async read(partition, { from, limit }) {
      const records = await sql<LogRecord[]>`
        select position::float8 as "offset", key, body from kata.service_records
        where space = ${space} and partition = ${partition} and position >= ${from}
        order by position limit ${limit}`;
      return records.map(({ offset, key, body }) => ({ offset, key, body: fromStored(body) }));
    },
  };
  return { partitions, ...reportingFailures("postgres", calls, note) };
}

/**
 * Leases up to `count` partitions that have new records, each for one batch.
 *
 * Two batches of a partition must not overlap, and a lease can run out while its holder is only slow.
 * So a takeover also waits until the holder's connection is gone, or for 10 s. A restart of PostgreSQL
 * ends all connections, so holders then get 2 s to come back.
 */
export async function takeBatches(
  { sql, space }: Connections,
  log: Log,
  count: number,
  handle: (batch: LogBatch) => Promise<unknown>,
): Promise<Task[]> {
  const lease = randomUUID();
  const fromNow = (ms: number): Fragment => sql`now() + ${ms} * interval '1 ms'`;
  const taken = await sql<{ partition: number; committed: number }[]>`
    with due as materialized (
      select partition from kata.service_consumers consumer
      where space = ${space} and due_at <= now()
        and committed <= (
          select max(position) from kata.service_records
          where space = consumer.space and partition = consumer.partition
        )
        and (lease is null or due_at < now() - interval '10 s' or (
          not exists (select from pg_stat_activity where pid = holder_pid)
          and pg_postmaster_start_time() < now() - interval '2 s'
        ))
      order by due_at limit ${count} for update skip locked
    )
    update kata.service_consumers
    set lease = ${lease}, holder_pid = pg_backend_pid(), due_at = ${fromNow(LEASE_MS)}
    where space = ${space} and partition in (select partition from due)
    returning partition, committed::float8`;
  return taken.map(({ partition, committed }) => {
    let end = committed;
    // A consumer that has lost its lease can change nothing.
    const update = (changes: Fragment, dueInMs: number): Promise<unknown> => sql`
      update kata.service_consumers set ${changes}, due_at = ${fromNow(dueInMs)}
      where space = ${space} and partition = ${partition} and lease = ${lease}`;
    return {
      async run() {
        const records = await log.read(partition, { from: committed, limit: MAX_LOG_RECORDS });
        end += records.length;
        await handle({ partition, records });
      },
      renew: () => update(sql`holder_pid = pg_backend_pid()`, LEASE_MS),
      giveBack: () => update(sql`lease = null`, REDELIVERY_MS),
      finish: () => update(sql`lease = null, committed = ${end}`, LINGER_MS),
    };
  });
}
