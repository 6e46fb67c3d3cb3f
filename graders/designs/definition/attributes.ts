import type { DesignTask } from "./design-parts.ts";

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
  | "route"
  | "ttl"
  | "browser"
  | "ack"
  | "copy"
  | "timeout"
  | "fail";

/** What a step says about how it is done. A system's own questions add attributes of their own. */
export type Attributes = Readonly<Partial<Record<AttributeName, string>> & Record<string, string>>;

interface Attribute {
  readonly ask: string;
  /** Right and wrong ones are mixed, and no wording says which is which. */
  readonly choices: Choices;
  /** The form of its other values. */
  readonly form?: RegExp;
}

const DURATION = /^(\d+(?:\.\d+)?) ?(ms|s|m|h|d)(?:(?:ec|econd|in|inute|our|ay)s?)?$/;
const UNIT_SECONDS: Readonly<Record<string, number>> = {
  ms: 0.001,
  s: 1,
  m: 60,
  h: 3_600,
  d: 86_400,
};

const LIFETIMES: Choices = {
  forever: "Never, unless room runs out",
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
    ask: "What does this write do if the row exists?",
    choices: {
      overwrite: "It replaces the whole row",
      update: "It sets some of the row's columns",
      insert: "The store refuses the write",
      add: "It adds to a number in the row",
      merge: "It merges the old and the new value",
    },
  },
  guard: {
    ask: "Two requests can want this row at once. What stops the second?",
    choices: {
      check: "Each reads first, and writes if what it read allows that",
      state: "The write carries a condition on the row: still free, enough left",
      transaction: "The read and the write share a transaction, at the default isolation level",
      version: "The write carries the version or token that it expects",
      unique: "A unique key refuses the second row",
      lock: "A lock or a serializable transaction spans the read and the write",
      none: "Nothing: the last write wins",
      atomic: "The store reads and writes in one command or script",
      owner: "One machine makes all writes of the row, one at a time",
    },
  },
  key: {
    ask: "This can run twice. What recognizes the second attempt?",
    choices: {
      fresh: "An ID that the server generates for each attempt",
      caller: "A key that the client chose, which the receiver accepts only once",
      lookup: "A read beforehand, which looks for the first attempt's result",
      row: "The ID of a row or event stored earlier, which the receiver accepts only once",
      none: "Nothing",
      offset: "The position in the queue, saved in the same transaction",
      same: "Nothing: it sets the same row to the same value again",
      query: "Nothing: this call only asks, and changes nothing",
    },
  },
  column: {
    ask: "Which unique column of your data model holds the client's key?",
    choices: { none: "None of them" },
    form: /^\w+$/,
  },
  param: {
    ask: "Which part of your API's operation carries the client's key?",
    choices: { none: "None of them" },
    form: /^\w+$/,
  },
  id: {
    ask: "Where does the new row's ID come from?",
    choices: {
      "short-hash": "The first few characters of a hash",
      counter: "One shared counter or pool, perhaps handed out in ranges",
      clock: "The time",
      "short-random": "A few random characters",
      uuid: "A UUID, a whole hash, or a Snowflake ID (time, machine and sequence)",
      "local-counter": "A counter that each machine keeps by itself",
      natural: "Something that already identifies the row",
    },
  },
  state: {
    ask: "Which state does this write leave the row in?",
    choices: {
      done: "Done: whoever reads the row takes the work as finished",
      pending: "Unfinished: the row shows that work is still to come",
      failed: "Failed",
      gaps: "Any state: it compares with the results, or redoes them all",
    },
  },
  commit: {
    ask: "Is this in one transaction with the write before it?",
    choices: {
      separate: "No, each write commits by itself",
      together: "Yes, both commit or neither does",
    },
  },
  route: {
    ask: "Which machine gets this?",
    choices: {
      any: "Whichever is next or free, or the one that already has the request",
      registry: "The one that a stored record names",
      all: "Every machine",
      subscription: "Those that have subscribed to its channel",
      salted: "One key is split over many rows or partitions",
    },
    form: /^(?:by|salted):\w+$/,
  },
  ttl: {
    ask: "The data can change. When does this copy end?",
    choices: {
      ...LIFETIMES,
      cleared: "Only when a change deletes or replaces it",
      immutable: "Never: a changed value gets a new key",
    },
    form: DURATION,
  },
  browser: {
    ask: "A browser or app can cache this response. When does its copy expire?",
    choices: { ...LIFETIMES, "0s": "At once: it asks every time" },
    form: DURATION,
  },
  ack: {
    ask: "When is the message acknowledged?",
    choices: {
      none: "Never: the sender goes on at once",
      stored: "The sender waits until the queue has stored it",
      before: "As soon as the consumer has received it",
      after: "Once the consumer has done its steps",
    },
  },
  copy: {
    ask: "This store has a copy in several regions. Which does the step wait for?",
    choices: {
      nearest: "The nearest copy alone",
      leader: "The one region that leads all keys",
      home: "The key's home region",
      quorum: "A majority of the regions",
      "leader-quorum": "The one leader, and a majority",
      "home-quorum": "The key's home region, and a majority",
    },
  },
  timeout: {
    ask: "How long does the caller wait for an answer?",
    choices: { none: "As long as it takes", "5s": "Five seconds", "100ms": "100 ms" },
    form: DURATION,
  },
  fail: {
    ask: "This step fails, or is slow. What happens?",
    choices: {
      stop: "The request waits, or fails too",
      retry: "It is tried again",
      skip: "The request goes on without it",
      fallback: "Something else takes its place",
      hedge: "A second copy is asked, and the first answer counts",
    },
  },
};

export function isAttributeName(name: string): name is AttributeName {
  return Object.hasOwn(ATTRIBUTES, name);
}

/** A general attribute, or the answer to one of the task's own questions. */
export function attributeOf(
  { questions, requests }: DesignTask,
  name: string,
): Attribute | undefined {
  if (isAttributeName(name)) return ATTRIBUTES[name];
  const needs = Object.values(questions).flatMap(({ options }) =>
    options.flatMap((it) => it.needs),
  );
  const flaws = Object.values(requests).flatMap((request) => request.flaws);
  const conditions = [...needs.map(({ anyOf }) => anyOf), ...flaws.map(({ unless }) => unless)];
  if (conditions.flat().some((it) => "field" in it && it.field === name))
    return { ...ATTRIBUTES.column, ask: `What do you call the ${name}?` };
  const question = questions[name];
  if (question?.at === undefined) return undefined;
  const choices = Object.fromEntries(question.options.map(({ id, text }) => [id, text]));
  return { ask: question.ask, choices };
}

/** Of `30s`, `5m` or `forever`. */
export function secondsOf(value = ""): number | undefined {
  const [, count, unit = ""] = DURATION.exec(value) ?? [];
  if (count === undefined) return value === "forever" ? Infinity : undefined;
  return Number(count) * (UNIT_SECONDS[unit] ?? 1);
}
