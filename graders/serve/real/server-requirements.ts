import { redisName, type Connections } from "./connect.ts";
import { redisCache } from "./redis-cache.ts";
import { UnsuitableServer } from "./server-failure.ts";

/** The first version with `with … as materialized`. */
const MIN_POSTGRES = 12;
/** The first version with UNLINK. */
const MIN_REDIS = 4;
/** SQL_ASCII stores bytes as they come, so it keeps UTF-8 too. */
const ENCODINGS = new Set(["UTF8", "SQL_ASCII"]);

/** @throws UnsuitableServer */
export async function checkPostgres({ sql }: Connections): Promise<void> {
  const [{ version, encoding }] = await sql<[{ version: string; encoding: string }]>`
    select current_setting('server_version') as version, current_setting('server_encoding') as encoding`;
  requireVersion(version, MIN_POSTGRES);
  if (ENCODINGS.has(encoding)) return;
  throw new UnsuitableServer(
    `the database's encoding is ${encoding}, which cannot hold every character`,
    "Use a UTF8 database: createdb --encoding UTF8 --locale C --template template0 <name>. To take your data along: pg_dump --schema kata <old name> | psql <name>",
  );
}

/** Tries each command of the cache and the bus, so that a missing right shows before the first request. */
export async function checkRedis(connections: Connections): Promise<void> {
  const { redis } = connections;
  requireVersion(/redis_version:(\S+)/.exec(await redis.info("server"))?.[1] ?? "", MIN_REDIS);
  // No service can use this name, because it is not printable.
  const key = "\ttrial";
  const cache = redisCache(connections);
  await cache.set(key, "", { ttlMs: 1_000 });
  await cache.set(key, "", { ttlMs: 1_000, expect: "" });
  await cache.get([key]);
  await cache.delete(key);
  const channel = redisName(connections, `bus:${key}`);
  await redis.publish(channel, "");
  await redis.subscribe(channel);
  await redis.unsubscribe(channel);
}

function requireVersion(version: string, minimum: number): void {
  if (Number.parseInt(version, 10) < minimum)
    throw new UnsuitableServer(`version ${version} is too old`, `Use version ${minimum} or later.`);
}
