import type { ServerUrls } from "../plan.ts";
import { redisName, type Connections } from "./connect.ts";
import { reach } from "./server-failure.ts";

const ID_LENGTH = 36;
const BATCH_SIZE = 200;

/**
 * Moves the jobs of an earlier version of kata to PostgreSQL. Its queue was a sorted set in Redis: each
 * member is a UUID followed by the body, and its score is the due time. A job leaves Redis only after
 * PostgreSQL has it, so a crash in between loses nothing.
 * @throws ServeError `server-unreachable`
 */
export async function adoptRedisQueue(connections: Connections, urls: ServerUrls): Promise<void> {
  const { sql, redis, space } = connections;
  const name = redisName(connections, "queue");
  for (;;) {
    const reply = await reach("redis", urls, () =>
      redis.zrangebyscore(name, "-inf", "+inf", "WITHSCORES", "LIMIT", 0, BATCH_SIZE),
    );
    if (reply.length === 0) return;
    const members = reply.filter((_, at) => at % 2 === 0);
    const jobs = members.map((member, at) => ({
      space,
      id: member.slice(0, ID_LENGTH),
      handler: "onMessage",
      due_ms: reply[2 * at + 1]!,
      body: member.slice(ID_LENGTH),
    }));
    await reach(
      "postgres",
      urls,
      () => sql`insert into kata.service_jobs ${sql(jobs)} on conflict do nothing`,
    );
    await reach("redis", urls, () => redis.zrem(name, members));
  }
}
