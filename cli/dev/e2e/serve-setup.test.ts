import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { Redis } from "ioredis";
import postgres from "postgres";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { findServers } from "../../../graders/fixtures/real-servers.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { connect } from "../../../graders/serve/real/connect.ts";
import { createSchema } from "../../../graders/serve/real/postgres-schema.ts";
import { postgresDb } from "../../../graders/serve/real/postgres-stores.ts";
import { redisBus } from "../../../graders/serve/real/redis-bus.ts";
import { checkPostgres } from "../../../graders/serve/real/server-requirements.ts";
import { startOwnServer, type OwnServer } from "./own-servers.ts";
import { HAS_PGBOUNCER, throughPgBouncer } from "./pgbouncer.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { serveProbe } from "./served-probe.ts";
import { referenceOf, serverOptions } from "./served.ts";

const SLUG = "url-shortener-service";
const PATIENCE_MS = 30_000;
const shared = findServers()!;
let server: OwnServer;
let redis: Redis;

const changed = (url: string, parts: Partial<URL>) => Object.assign(new URL(url), parts).href;

/** A database that no other test uses, with an administrator's connection to it. */
async function newDatabase(options = "") {
  const name = `test_${randomUUID().slice(0, 8)}`;
  const admin = postgres(shared.postgres);
  await admin.unsafe(`create database ${name} template template0 ${options}`);
  await admin.end();
  const urls = { postgres: changed(shared.postgres, { pathname: name }), redis: server.url };
  const sql = postgres(urls.postgres, { max: 1 });
  onTestFinished(() => sql.end());
  return { name, urls, sql };
}

/** The table and the bus that an instance would get, in this process. */
async function connectHere(urls: typeof shared) {
  const connections = await connect(urls, SLUG);
  const subscribers = vi.spyOn(connections.redis, "duplicate").mock.results;
  onTestFinished(async () => {
    for (const client of [connections.redis, ...subscribers.map(({ value }) => value)])
      client.disconnect();
    await connections.sql.end({ timeout: 0 });
  });
  await checkPostgres(connections);
  await createSchema(connections);
  return { db: postgresDb(connections), bus: redisBus(connections, (code) => code()) };
}

async function refusal(urls: Partial<typeof shared>) {
  const options = serverOptions({ ...shared, ...urls });
  const { code, stderr } = await runCli(awkwardFolder(), [
    "serve",
    ...referenceOf(SLUG),
    ...options,
  ]);
  expect(code).toBe(2);
  expect(stderr).not.toContain("docker");
  return stderr.replaceAll(/\s+/g, " ");
}

describe.skipIf(shared === undefined)("kata serve on servers with their own setup", () => {
  beforeAll(async () => {
    server = await startOwnServer("redis");
    redis = new Redis(server.url);
  });
  afterAll(async () => {
    redis.disconnect();
    await server.remove();
  });

  test("a released schema keeps its rows, and the jobs left in Redis are delivered", async () => {
    const { urls, sql } = await newDatabase();
    await sql.file(join(PACKAGE_ROOT, "graders/fixtures/released-serve-schema.sql"));
    await sql`insert into kata.service_rows values (${SLUG}, 'old', 'row', 'kept')`;
    const queue = `kata:${SLUG}:queue`;
    const job = { id: "old", text: "é😀", delayMs: 0, sentMs: 0, failures: 0, hangs: 0 };
    const laterMs = Date.now() + 3_600_000;
    await redis.zadd(queue, Date.now(), randomUUID() + JSON.stringify(job));
    for (let count = 0; count < 250; count += 1) await redis.zadd(queue, laterMs, randomUUID());
    const { infra } = await serveProbe(urls);
    expect(await infra("db.get", "old", "row")).toEqual({ value: "kept" });
    const done = async () => (await infra("db.get", "old", "done")).value;
    expect(await vi.waitUntil(done, PATIENCE_MS)).toContain(job.text);
    expect(await sql`select id from kata.service_jobs where due_ms = ${laterMs}`).toHaveLength(250);
    expect(await redis.exists(queue)).toBe(0);
  });

  test("writes use durable commits and fresh reads, whatever the database's defaults", async () => {
    const { name, urls, sql } = await newDatabase();
    await sql.unsafe(`
      alter database ${name} set synchronous_commit = off;
      alter database ${name} set default_transaction_isolation = 'repeatable read'`);
    const { db } = await connectHere(urls);
    await sql`
      alter table kata.service_rows add column settings text
      default current_setting('synchronous_commit') || ', ' || current_setting('transaction_isolation')`;
    await db.add("a", "a", 1);
    const [row] = await sql`select settings from kata.service_rows`;
    expect(row).toEqual({ settings: "on, read committed" });
  });

  test.runIf(HAS_PGBOUNCER)(
    "calls that overlap all pass through PgBouncer in transaction mode",
    async () => {
      const { urls } = await newDatabase();
      const { db } = await connectHere({
        ...urls,
        postgres: await throughPgBouncer(urls.postgres, "transaction"),
      });
      const sums = await Promise.all(
        Array.from({ length: 200 }, (_, at) => db.add(`p${at}`, "a", 1)),
      );
      expect(sums).toEqual(Array(200).fill(1));
    },
  );

  test.runIf(HAS_PGBOUNCER)("a PgBouncer that cannot work is named at the start", async () => {
    const { name, urls, sql } = await newDatabase();
    expect(
      await refusal({ postgres: await throughPgBouncer(urls.postgres, "statement") }),
    ).toContain("pool_mode to transaction");
    await sql.unsafe(`alter database ${name} set synchronous_commit = off`);
    expect(
      await refusal({ postgres: await throughPgBouncer(urls.postgres, "transaction") }),
    ).toContain("a connection pooler does not let kata");
  });

  test("two Redis databases do not share their bus", async () => {
    const { urls } = await newDatabase();
    const one = await connectHere({ ...urls, redis: `${server.url}/1` });
    const two = await connectHere({ ...urls, redis: `${server.url}/2` });
    const heard: string[] = [];
    await one.bus.subscribe("chat", (body) => void heard.push(body));
    await two.bus.publish("chat", "theirs");
    await one.bus.publish("chat", "ours");
    await expect.poll(() => heard).toEqual(["ours"]);
  });

  test("the advice for missing rights works, and a right that is lost later is reported", async () => {
    const { name, urls, sql } = await newDatabase();
    await sql.unsafe(`create user ${name}`);
    await redis.call("ACL", ..."SETUSER ada on >s3cret ~* &* +@all -eval".split(" "));
    const limited = {
      postgres: changed(urls.postgres, { username: name }),
      redis: changed(urls.redis, { username: "ada", password: "s3cret" }),
    };
    const rights = /'eval'.*SETUSER <user> (.*\+info)/.exec(await refusal(limited))![1]!;
    await redis.call("ACL", ...`SETUSER ada reset on >s3cret ${rights}`.split(" "));
    const [statement] = /create schema kata authorization/.exec(await refusal(limited))!;
    await sql.unsafe(`${statement} ${name}`);
    const { infra, cli } = await serveProbe(limited);
    expect(await infra("db.add", "a", "a", 2)).toEqual({ value: 2 });
    await sql.unsafe(`revoke update on kata.service_jobs from ${name}`);
    expect(await cli.read(/Background work is waiting.*\n/)).toContain("permission denied");
  });

  test("a server that cannot work is refused with the cause and the next step", async () => {
    const { urls } = await newDatabase("encoding LATIN1");
    expect(await refusal(urls)).toMatch(/encoding is LATIN1.*createdb --encoding UTF8/);
    expect(await refusal({ redis: `${server.url}/99` })).toMatch(/no database.*0 to 15/);
    await redis.config("SET", "requirepass", "s3cret");
    onTestFinished(async () => void (await redis.config("SET", "requirepass", "")));
    expect(await refusal({ redis: server.url })).toMatch(/it needs a password\. .*:password@/);
  });
});
