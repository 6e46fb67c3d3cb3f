/** A word of the trade, for an interviewer who has not studied system design. */
export interface Term {
  readonly name: string;
  readonly meaning: string;
}

const TERMS: readonly (readonly [name: string, spelling: RegExp, meaning: string])[] = [
  [
    "availability zone",
    /availability zone/i,
    "One of three data centers. Any one of them may fail.",
  ],
  ["bus", /\bbus\b|pub\/sub/i, "Passes messages on to whoever is listening, without storing them."],
  [
    "cache",
    /\bcach(?:e|ing)/i,
    "A fast copy of data, kept in memory. Redis and Memcached are caches.",
  ],
  ["CDN", /\bCDN/, "Servers all over the world that keep copies of files close to the users."],
  [
    "change stream",
    /change stream/i,
    "A feed of every change that a database has stored, so that a crash loses none.",
  ],
  ["cursor", /\bcursor/i, "A bookmark in a list, from which the next page continues."],
  [
    "edge server, gateway",
    /edge server|gateway/i,
    "The servers that users connect to. Either name will do.",
  ],
  ["failover", /fail ?over/i, "Another machine takes over from one that has died."],
  [
    "fan-out",
    /\bfan(?:s|ning)?[ -]out/i,
    "Turning one event into many, such as one post into a write for each follower.",
  ],
  [
    "hot key",
    /\bhot (?:key|shard|row)/i,
    "One item that gets so much traffic that its machine cannot keep up.",
  ],
  [
    "idempotency key",
    /idempoten/i,
    "An ID that a request keeps when it is sent again, so that it takes effect only once.",
  ],
  [
    "key-value store",
    /key-value/i,
    "A database that finds rows only by their key, and spreads easily over many machines. Cassandra and DynamoDB count as such.",
  ],
  ["latency", /\blatency/i, "How long a request takes."],
  [
    "lease",
    /\bleas(?:e|es|ed)\b/i,
    "A claim on some work that runs out unless its holder renews it.",
  ],
  ["load balancer", /\bbalancer/i, "A box that spreads requests over several machines."],
  ["object store", /object stor/i, "Cheap storage for files of any size, such as S3."],
  [
    "outbox",
    /\boutbox/i,
    "A table of messages to send, written together with the data, so that a crash cannot lose them.",
  ],
  ["p99", /\bp99/i, "The time within which 99 of 100 requests finish."],
  ["partition key", /partition/i, "The field that decides which shard holds a row."],
  [
    "pk, fk",
    /\b[pf]k\b/,
    "The primary key identifies a row. A foreign key points at a row of another table.",
  ],
  [
    "primary",
    /\bprimary\b(?! key)/i,
    "The replica that takes the writes, and passes them on to the others.",
  ],
  ["queue", /\bqueue/i, "A list of work that waits for a worker. Kafka and SQS are queues."],
  [
    "relational database",
    /relational|\bSQL\b/,
    "A database with tables and transactions, such as PostgreSQL or MySQL.",
  ],
  ["replica", /\breplica/i, "One of several machines that hold the same data."],
  [
    "salt",
    /\bsalt/i,
    "A small number added to a hot key, so that its writes spread over several shards.",
  ],
  ["shard", /\bshard/i, "One part of the data, on machines of its own."],
  [
    "timing wheel",
    /timing wheel/i,
    "A calendar in memory with a slot for each second, which holds what is due then.",
  ],
  ["transaction", /\btransaction/i, "Several writes that all take effect, or none."],
  ["TTL", /\bTTL/i, "Time to live: how long a copy is kept before it expires."],
  [
    "WebSocket, server-sent events",
    /websocket|server-sent/i,
    "A connection that stays open, so that the server can send updates at any time.",
  ],
  ["worker", /\bworker/i, "A machine that does work in the background, while no user waits."],
];

/** The terms that a text uses. Without a text, all of them. */
export function termsIn(text?: string): Term[] {
  return TERMS.filter(([, spelling]) => text === undefined || spelling.test(text)).map(
    ([name, , meaning]) => ({ name, meaning }),
  );
}
