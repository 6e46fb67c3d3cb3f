import { durationSeconds } from "../quantity/units.ts";

/** The values of an attribute, each in plain words. */
export type Choices = Readonly<Record<string, string>>;

export type AttributeName =
  | "mode"
  | "guard"
  | "key"
  | "column"
  | "param"
  | "id"
  | "state"
  | "commit"
  | "shard"
  | "route"
  | "spread"
  | "ttl"
  | "browser"
  | "ack"
  | "copy"
  | "timeout"
  | "fail";

/** What a step says about how it is done. A system's own questions add attributes of their own. */
export type Attributes = Readonly<Partial<Record<AttributeName, string>> & Record<string, string>>;

export interface Attribute {
  readonly ask: string;
  /** Right and wrong ones are mixed, and no wording says which is which. */
  readonly choices: Choices;
  /** The form of its other values. */
  readonly form?: Pick<RegExp, "test">;
}

/** The form of a duration with its unit. */
export const DURATION = { test: (value: string): boolean => durationSeconds(value) !== undefined };

const LIFETIMES: Choices = {
  forever: "Only when the cache needs the room, as with LRU eviction",
  "1d": "After a day",
  "1h": "After an hour",
  "5m": "After five minutes",
  "1m": "After a minute",
  "30s": "After 30 seconds",
  "5s": "After five seconds",
  "1s": "After a second",
};

export const ATTRIBUTES: Readonly<Record<AttributeName, Attribute>> = {
  mode: {
    ask: "What does this write do if the row already exists?",
    choices: {
      overwrite: "It replaces the whole row, as a put or an upsert does",
      update: "It changes some of the row's columns",
      insert: "It fails with an error, as a plain insert does",
      add: "It adds to a number in the row, such as a counter",
      merge: "It merges the new value with the old value",
    },
  },
  guard: {
    ask: "Two requests can try to write the same row at the same moment. What keeps them from conflicting?",
    choices: {
      check: "Each request reads the row first, checks it, and then writes",
      state: "The write has a condition, such as “if free” or “if in stock”",
      transaction: "Read and write share a transaction, at the default isolation",
      version: "The write names the version or token that it expects to find",
      unique: "The table has a unique constraint",
      lock: "Read and write share a lock, or a serializable transaction",
      none: "The store applies the writes in order, and the last one wins",
      atomic: "Read and write are a single command or script in the store",
      owner: "One machine makes all writes to that row, one at a time",
    },
  },
  key: {
    ask: "After a timeout or a crash, this step may be retried. What keeps it from taking effect twice?",
    choices: {
      fresh: "An idempotency key that the server generates for each attempt",
      caller: "An idempotency key that the client generates and sends along",
      lookup: "A read beforehand, to see whether the first attempt succeeded",
      row: "An idempotency key that is the ID of an earlier row or event",
      none: "No key: the step simply runs again",
      offset: "The consumer's offset in the queue, saved in the write's transaction",
      same: "No key: a retry sets the same row to the same value",
      query: "No key: this call only asks for information",
    },
  },
  column: {
    ask: "Which unique column of your data model stores the client's idempotency key?",
    choices: { none: "None of them" },
    form: /^\w+$/,
  },
  param: {
    ask: "Which field or header of your API carries the client's idempotency key?",
    choices: { none: "None of them" },
    form: /^\w+$/,
  },
  id: {
    ask: "Where does the new row's ID come from?",
    choices: {
      "short-hash": "The first few characters of a hash",
      counter: "A counter or a pool of IDs that all machines share, perhaps handed out in ranges",
      clock: "The current time",
      "short-random": "A few random characters",
      uuid: "A UUID, or a full-length hash",
      snowflake: "A Snowflake ID: the time, the machine and a sequence number",
      "local-counter": "A counter that each machine keeps by itself",
      natural: "A value that the data already has, and that no other row shares",
    },
  },
  state: {
    ask: "What status does the row have after this write?",
    choices: {
      done: "Done: whoever reads the row treats the work as finished",
      pending: "Pending or in progress: the row shows that there is still work to do",
      failed: "Failed: the row shows that the work did not succeed",
      gaps: "Any status: the job checks every row for a missing result, or redoes the work for all rows",
    },
  },
  commit: {
    ask: "Is this write in the same transaction as the write before it?",
    choices: {
      separate: "No, each write commits by itself",
      together: "Yes, both commit or neither does",
    },
  },
  shard: {
    ask: "Which shards does this write's unique key or transaction involve?",
    choices: {
      own: "Each row goes to the shard of its own key, and each shard decides by itself",
      same: "Only one shard, because one value decides where all of the rows live",
      global: "Any shards, and the store coordinates them",
    },
  },
  route: {
    ask: "Which of the receiver's machines or partitions gets this call?",
    choices: {
      any: "Any machine, with no rule for choosing it",
      registry: "The machine that a lookup in a stored record points to",
      all: "Every machine",
      subscription: "The machines that have subscribed to the message's channel",
      salted: "One of several, because a busy key is spread over many rows or partitions (salting)",
    },
    form: /^(?:by|salted):\w+$/,
  },
  spread: {
    ask: "What spreads the clients' requests over the machines of this service?",
    choices: {
      none: "Clients connect to one machine, whose address they all have",
      dns: "DNS or anycast picks a machine for each client",
      client: "Each client has a list of the machines, and picks among them",
    },
  },
  ttl: {
    ask: "The original data can change after it has been cached. When does the cached copy expire?",
    choices: {
      ...LIFETIMES,
      cleared: "Only when a change to the data deletes or replaces the cached copy",
      immutable: "Never, because changed data is cached under a new key",
    },
    form: DURATION,
  },
  browser: {
    ask: "The user's browser or app can cache this response. When does that cached response expire?",
    choices: { ...LIFETIMES, "0s": "Immediately, so the client asks the server every time" },
    form: DURATION,
  },
  ack: {
    ask: "This message goes through a queue. When is it acknowledged?",
    choices: {
      none: "Later or never, while the sender moves on with its work",
      stored: "When the queue has stored it, while the sender waits",
      before: "When the consumer has received it",
      after: "When the consumer has processed it",
    },
  },
  copy: {
    ask: "This store has replicas in several regions. Which of them does this step wait for?",
    choices: {
      nearest: "Only the nearest replica",
      leader: "The replica in the leader region, which is the same for all rows",
      home: "The replica in the row's home region",
      quorum: "A majority of the regions",
      "leader-quorum": "The leader region, and a majority of the regions",
      "home-quorum": "The row's home region, and a majority of the regions",
    },
  },
  timeout: {
    ask: "How long does the caller wait for a reply before it gives up?",
    choices: { none: "As long as it takes", "5s": "Five seconds", "100ms": "100 ms" },
    form: DURATION,
  },
  fail: {
    ask: "What happens to the request if this step fails or is very slow?",
    choices: {
      stop: "The request waits, or fails too",
      retry: "The step is tried again",
      skip: "The request carries on without this step",
      fallback: "The request uses a fallback, such as a default value or another source",
      hedge: "The same call also goes to a second replica, and the first reply is used",
    },
  },
};

export function isAttributeName(name: string): name is AttributeName {
  return Object.hasOwn(ATTRIBUTES, name);
}

/** The seconds in `30s`, `5m` or `forever`. Undefined for any other value. */
export function secondsOf(value = ""): number | undefined {
  return value === "forever" ? Infinity : durationSeconds(value);
}
