import type { Connections } from "./connect.ts";

/**
 * All that kata creates in a database. The functions lock the partition, as a shard serves one write at
 * a time. As in the simulator, keys sort by their bytes, and sums are JavaScript numbers. Running this
 * on the schema of an earlier version upgrades it.
 */
const SCHEMA = `
  select pg_advisory_xact_lock(hashtextextended('kata schema', 0));
  -- "if not exists" would need the right to create a schema even when the schema exists.
  do $$ begin
    if to_regnamespace('kata') is null then create schema kata; end if;
  end $$;
  create table if not exists kata.service_rows (
    space text, partition text, key text collate "C", value text not null,
    primary key (space, partition, key)
  );
  create table if not exists kata.service_blobs (
    space text, name text, content bytea not null,
    primary key (space, name)
  );
  create table if not exists kata.service_jobs (
    space text not null, id uuid primary key, handler text not null,
    due_ms float8 not null, body text not null
  );
  create index if not exists service_jobs_due on kata.service_jobs (space, handler, due_ms);
  create table if not exists kata.service_records (
    space text, partition int, position bigint, key text not null, body text not null,
    primary key (space, partition, position)
  );
  create table if not exists kata.service_consumers (
    space text, partition int, committed bigint not null default 0,
    due_at timestamptz not null default now(), lease uuid, holder_pid int,
    primary key (space, partition)
  );
  create table if not exists kata.service_transfers (
    space text, reference text, position int, transfer jsonb not null,
    primary key (space, reference, position)
  );

  create or replace function kata.write(s text, p text, changes jsonb) returns boolean
  language plpgsql as $$
  declare change jsonb;
  begin
    perform pg_advisory_xact_lock(hashtextextended('kata ' || s || ' ' || p, 0));
    for change in select jsonb_array_elements(changes) loop
      if change ? 'expect' and change->>'expect' is distinct from (
        select value from kata.service_rows where space = s and partition = p and key = change->>'key'
      ) then return false; end if;
    end loop;
    for change in select jsonb_array_elements(changes) loop
      if change->>'value' is null then
        delete from kata.service_rows where space = s and partition = p and key = change->>'key';
      else
        insert into kata.service_rows values (s, p, change->>'key', change->>'value')
        on conflict (space, partition, key) do update set value = excluded.value;
      end if;
    end loop;
    return true;
  end $$;

  create or replace function kata.add(s text, p text, k text, amount bigint) returns text
  language sql as $$
    select pg_advisory_xact_lock(hashtextextended('kata ' || s || ' ' || p, 0));
    insert into kata.service_rows as old values (s, p, k, amount::text)
    on conflict (space, partition, key) do update set value = (old.value::float8 + amount)::bigint::text
    where case when old.value ~ '^-?[0-9]{1,16}$'
      then abs(old.value::float8 + amount) <= ${Number.MAX_SAFE_INTEGER} end
    returning value;
  $$;

  -- A sequence would leave gaps after a crash, and let a later offset commit before an earlier one.
  create or replace function kata.append(s text, p int, k text, b text) returns bigint
  language plpgsql as $$
  declare next_position bigint;
  begin
    perform pg_advisory_xact_lock(hashtextextended('kata-log ' || s || ' ' || p, 0));
    select coalesce(max(position) + 1, 0) into next_position
    from kata.service_records where space = s and partition = p;
    insert into kata.service_records values (s, p, next_position, k, b);
    if next_position = 0 then
      insert into kata.service_consumers values (s, p) on conflict do nothing;
    end if;
    return next_position;
  end $$;
`;
const TABLES = ["rows", "blobs", "jobs", "records", "consumers", "transfers"];

export async function createSchema({ sql }: Connections): Promise<void> {
  await sql.begin((transaction) => transaction.unsafe(SCHEMA));
}

/** Removes this service's data, and nobody else's. */
export async function deleteRows({ sql, space }: Connections): Promise<void> {
  await sql.begin((transaction) =>
    TABLES.map(
      (table) => transaction`delete from ${sql(`kata.service_${table}`)} where space = ${space}`,
    ),
  );
}
