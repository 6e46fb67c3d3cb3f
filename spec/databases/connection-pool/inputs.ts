/** Timelines for `connection-pool`: one with everything, and one for each rule with its stories. */
import { arg, awkward, call, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";

export interface Setup {
  readonly max: number;
  readonly acquireTimeoutMs: number;
  readonly idleTimeoutMs?: number | undefined;
  readonly maxLifetimeMs?: number | undefined;
  readonly validate?: "returns false" | "throws" | undefined;
  readonly destroy?: "throws" | undefined;
}

const [id, pick, broken] = [arg.newId(), [0, 1, 2], arg.optional([true, false])];
const anyMs = awkward.timeMs(1, 2 ** 33);
const limit = (...usual: number[]) =>
  arg.optional(arg.wide(arg.oneOf(usual, [1, Infinity, 2 ** 33]), anyMs));
const lifetimes = { idleTimeoutMs: limit(5, 10), maxLifetimeMs: limit(10, 20) };
const limits = { max: arg.integer(1, 1_000, [1, 2, 3]), acquireTimeoutMs: [10] };
const waitsMs = [10, 5, 1, 4, 9];

export const mixed = timelines<Setup>({
  setup: {
    ...limits,
    ...lifetimes,
    acquireTimeoutMs: arg.wide(arg.oneOf([10, 20], [1, 2 ** 32]), anyMs),
    validate: arg.optional(["returns false", "throws"] as const),
    destroy: arg.optional(["throws"] as const),
  },
  writes: {
    acquire: [7, id],
    release: [5, pick, broken],
    releaseAgain: [1, broken],
    spoilIdle: [1, pick],
  },
  ports: { create: { weight: 5, throws: true } },
  waitsMs,
  historySteps: 300,
  // A story has the large pool.
  maxSize: 20,
});

const { wait, sameTick } = event;
const [created, failed] = [event.resolve("create"), event.reject("create")];
const [A, B, C] = [call("acquire", "A"), call("acquire", "B"), call("acquire", "C")];
const [release, drain] = [call("release", 0), call("drain")];
const story = (more: Partial<Setup>, ...steps: Step[]): Script<Setup, Step> => ({
  setup: { max: 1, acquireTimeoutMs: 10, ...more },
  steps,
});

/** Nothing fails, and no time passes. */
const basic = timelines<Setup>({
  setup: limits,
  maxSteps: 20,
  writes: { acquire: [5, id], release: [4, pick] },
  ports: { create: { rejects: false } },
});

const requests = Array.from({ length: 260 }, (_, i) => [sameTick, call("acquire", `R${i}`)]).flat();
const releases = requests.map((step) => (step === sameTick ? step : release));

export const reuses = basic.with({
  stories: [
    story({}, A, B),
    story({ max: 2 }, A, B, created, created, release, release, C),
    story({ max: 1_000 }, ...requests, event.finishAll, ...releases, ...requests),
  ],
});

/** No create throws here: a pool may notice that at once, or a microtask later. */
export const bursts = basic.with({
  races: ["same tick"],
  stories: [story({}, A, created, B, release, sameTick, C)],
});

export const timeouts = basic.with({
  waitsMs,
  stories: [
    story({}, A, wait(9), wait(1), created, B),
    story({}, A, created, wait(5), B, wait(5), wait(5), release, C),
  ],
});

export const failures = basic.with({
  ports: { create: { throws: true } },
  stories: [story({}, A, B, failed, created), story({}, event.throwNext("create"), A, B)],
});

export const breakages = mixed.with({
  setup: {
    idleTimeoutMs: [Infinity],
    maxLifetimeMs: [Infinity],
    validate: ["returns false", "throws"],
  },
  writes: { releaseAgain: [2, broken], spoilIdle: [3, pick] },
  ports: { create: { rejects: false } },
  stories: [
    story({ destroy: "throws" }, A, created, B, call("release", 0, true)),
    story({}, A, created, B, release, call("releaseAgain"), call("releaseAgain", true)),
    // The newer of two idle connections has gone bad.
    ...(["returns false", "throws"] as const).map((validate) =>
      story(
        { max: 2, validate },
        A,
        B,
        created,
        created,
        release,
        release,
        call("spoilIdle", 1),
        C,
      ),
    ),
  ],
});

export const expiries = basic.with({
  setup: lifetimes,
  waitsMs,
  stories: [
    // With all three options, each in turn ends the connection.
    ...[[wait(5)], [wait(4), B, wait(4), release, wait(2)], [call("spoilIdle", 0), B]].map((end) =>
      story(
        { idleTimeoutMs: 5, maxLifetimeMs: 10, validate: "returns false" },
        A,
        created,
        release,
        ...end,
      ),
    ),
    story({ maxLifetimeMs: 5 }, A, wait(3), created, B, wait(5), release),
    story(
      { idleTimeoutMs: 5 },
      A,
      created,
      release,
      wait(4),
      B,
      wait(9),
      release,
      wait(4),
      wait(1),
    ),
    story(
      { idleTimeoutMs: 2 ** 33, maxLifetimeMs: 2 ** 33 },
      A,
      created,
      wait(2 ** 32),
      release,
      wait(2 ** 32),
    ),
    // Of three connections of different ages, the one that expires became idle first, second or last.
    ...[
      [0, 0, 0],
      [1, 0, 0],
      [2, 1, 0],
    ].flatMap((picks) =>
      [Infinity, 18].map((idleTimeoutMs) =>
        story(
          { max: 3, maxLifetimeMs: 20, idleTimeoutMs },
          A,
          B,
          C,
          created,
          wait(2),
          created,
          wait(2),
          created,
          ...picks.map((it) => call("release", it)),
          wait(17),
          call("acquire", "D"),
          wait(2),
          call("acquire", "E"),
        ),
      ),
    ),
  ],
});

export const drains = basic.with({
  setup: lifetimes,
  writes: { drain: [1] },
  ports: { create: {} },
  races: ["same tick"],
  stories: [
    ...[created, failed].map((end) => story({}, A, drain, drain, B, end, drain)),
    story({ max: 2, idleTimeoutMs: 5 }, A, B, created, created, release, drain, wait(5), release),
  ],
});
