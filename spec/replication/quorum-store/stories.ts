/** Scenarios built around one specific failure. */
import { FRAGILE_TEXT, scenario, type ScenarioBuilder, type ScenarioSettings } from "kata/harness";
import type { Request } from "../../../katas/replication/quorum-store/stub.ts";
import { IDLE_MS, replicasOf, RETRY_MS, type Quorum, type StoreScenario } from "./cluster.ts";

type Story = ScenarioBuilder<Request, Quorum>;

const HANDED_OVER_MS = 10 * RETRY_MS;

const put = (value: string, key = "x"): Request => ({ op: "put", key, value });
const get = (key = "x"): Request => ({ op: "get", key });
const local = (key = "x"): Request => ({ op: "local", key });
const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);
const ROOMY = { events: 200_000, atOnce: 20_000 };
const story = (nodes: number, settings: ScenarioSettings<Request, Quorum> = {}): Story =>
  scenario(nodes, { setup: { r: 2, w: 2 }, ...settings });

/** Adds a final `local` request at every replica of these keys. */
export function withLocals(before: StoreScenario, at: number, keys = ["x"]): Story {
  return keys.reduce(
    (asked, key) => asked.request(at, replicasOf(key, before.nodes), local(key)),
    scenario(before),
  );
}

/** n2 is cut off, misses a put, and gets it afterwards. */
export const cutOff = story(3, { healAt: 2_500 })
  .partition("n2", { forMs: 1_000 })
  .request(10, "n0", put("1"))
  .request(100, "n2", get())
  .request(2_100, "all", local());

/** Two puts of one key, each read at another node. */
export const overwrite = story(3, { healAt: 400, settle: 100 })
  .requests(10, "n0", [put("v1"), put("v2")], { everyMs: 200 })
  .requests(110, "n1", [get(), get()], { everyMs: 200 });

const missesTwo = story(3)
  .partition("n2", { forMs: 200 })
  .requests(10, "n0", [put("v1"), put("v2")], { everyMs: 60 });

/** A replica that has just returned is asked, a slow clock follows a fast one, and versions gain a digit. */
export const overwrites = [
  missesTwo,
  missesTwo.request(210, "n2", put("v3")),
  story(3).skew("n0", { byMs: 3_000 }).request(10, "n0", put("v1")).request(100, "n1", put("v2")),
  story(3).requests(
    0,
    "n0",
    upTo(10).map((i) => put(`v${i + 1}`)),
    { client: 0 },
  ),
].map((before) => before.request(350, "all", get()));

/** The empty string is a value like any other. */
export const emptyValue = story(3)
  .requests(10, "n0", [put("v1"), put("")], { everyMs: 100 })
  .request(300, "all", get());

/** A put that all three replicas must store. Then nothing more gets through, and each is read. */
export const storedEverywhere = story(3, { setup: { r: 1, w: 3 } })
  .request(10, "n0", put("v1"))
  .cut("all", "all", { at: 60, forMs: 400 })
  .request(400, "all", local());

/** Two puts at one coordinator, which may or may not be a replica. n1 misses both. */
export const twoHints = (coordinator: number): Story =>
  story(4, { healAt: 1_000, settle: IDLE_MS - 500 })
    .crash("n1", { forMs: 700 })
    .requests(10, coordinator, [put("v1"), put("v2")], { everyMs: 500 });

/** n0 restarts during a get of y. The responses arrive while it is running a get of x. */
export const lateResponses = story(3)
  .request(10, "n1", put("v1", "y"))
  .hold("all", "n0", { at: 500, forMs: 100 })
  .requests(500, "n0", [get("y"), get("x")], { everyMs: 50 })
  .crash("n0", { at: 520, forMs: 1 });

/** A replica crashes after a send. Then all nodes restart in isolation, and each replica is read. */
export function powerCut(spec: {
  before: StoreScenario;
  at: number;
  dying: number;
  nth: number;
}): Story {
  const { before, at, dying, nth } = spec;
  const dark = scenario(before, { ops: before.ops.filter((op) => op.at < at) })
    .crashOn(dying, "send", { nth, forMs: 1 })
    .crash("all", { at, forMs: 20 })
    .cut("all", "all", { at, forMs: 800 - at });
  return withLocals(dark, 400);
}

/** n3 holds no copy of x. It dies between two messages of a put, and is asked for another one. */
export function coordinatorDies(spec: {
  seed: number;
  nodes: number;
  setup: Quorum;
  nth: number;
  again: number;
}): Story {
  const { nodes, nth, again, ...settings } = spec;
  // With jitter, a different replica answers first from put to put.
  return story(nodes, { ...settings, healAt: IDLE_MS + 500, profile: { jitter: 20 } })
    .request(10, "n3", put("v1"))
    .crashOn("n3", "send", { nth, forMs: 1 })
    .request(again, "n3", put("v2"));
}

/** Some replicas are down or cut off for good; one of the other nodes is asked. */
export function outage(spec: {
  nodes: number;
  setup: Quorum;
  away: readonly number[];
  asked: number;
  isCut: boolean;
  /** Messages that arrive twice, per thousand. */
  dup: number;
  seed: number;
}): Story {
  const { nodes, away, asked, isCut, dup, ...settings } = spec;
  const gone = away.length === nodes ? away.slice(1) : away;
  const present = upTo(nodes).filter((node) => !gone.includes(node));
  const node = present[asked % present.length]!;
  const requests = story(nodes, { ...settings, healAt: 3_000, profile: { dup } })
    .requests(20, node, [put("v1"), get(), local("x")], { everyMs: 600 })
    .request(1_300, node, local("y"));
  return isCut ? requests.partition(gone, { forMs: 3_000 }) : requests.crash(gone);
}

/** A replica misses puts from n3, which then crashes permanently and takes its hints with it. */
export function holderLost(spec: {
  seed: number;
  jitter: number;
  setup: Quorum;
  behind: number;
  reader: number;
  misses: "one" | "all";
  value?: string;
}): Story {
  const { jitter, behind, reader, misses, value = "v2", ...settings } = spec;
  const lost = story(5, { ...settings, healAt: 2_000, profile: { jitter } })
    .requests(10, "n3", misses === "one" ? [put("v1")] : [])
    .partition(behind, { at: 250, forMs: 600 })
    .request(300, "n3", put(value))
    .crash("n3", { at: 500 })
    .request(1_000, reader, get());
  return withLocals(lost, 1_600);
}

/** A replica misses some puts, and must catch up without any reads. */
export function replicaAway(spec: {
  seed: number;
  nodes: number;
  away: number;
  isCut: boolean;
  writers: readonly number[];
  restartAt: number | undefined;
}): Story {
  const { seed, nodes, away, isCut, writers, restartAt } = spec;
  const others = upTo(nodes).filter((node) => node !== away);
  const forMs = 2_000;
  const puts = writers.reduce(
    (before, writer, i) =>
      before.request(20, others[writer % others.length]!, put(`v${i + 1}`), { client: 0 }),
    story(nodes, { seed, healAt: forMs + HANDED_OVER_MS + 200 }),
  );
  const missed = isCut ? puts.partition(away, { forMs }) : puts.crash(away, { forMs });
  const restarted =
    restartAt === undefined ? missed : missed.crash(others, { at: restartAt, forMs: 30 });
  return withLocals(restarted, forMs + HANDED_OVER_MS);
}

/** n2 misses one put per key. Until 1 s after it returns, `drop` of 1,000 messages are lost. */
export function backlog(keys: string[], { awayMs = 1_000, drop = 0, seed = 1 } = {}): Story {
  const healAt = drop > 0 ? awayMs + 1_000 : awayMs;
  const settings = {
    seed,
    healAt,
    settle: HANDED_OVER_MS + 200,
    limits: ROOMY,
  };
  const puts = keys.map((key, i) => put(`v${i + 1}`, key));
  const missed = story(3, { ...settings, setup: { r: 1, w: 1 }, profile: { drop } })
    .partition("n2", { forMs: awayMs })
    .requests(10, "n0", puts, { everyMs: 1 });
  const oldestAndNewest = keys.filter((_, i) => i < 3 || i >= keys.length - 3);
  return withLocals(missed, healAt + HANDED_OVER_MS, oldestAndNewest);
}

/** x goes back to its first value. n1 misses the value in between, and n2 the return. */
export const valueReturns = story(3)
  .requests(10, "n0", [put("v1"), put("v2"), put("v1")], { everyMs: 100 })
  .partition("n1", { at: 100, forMs: 105 })
  .partition("n2", { at: 205, forMs: 85 })
  .partition("n0", { at: 290, forMs: 600 })
  .request(310, ["n1", "n2"], get());

const SIMILAR_KEYS = ["a", "A", "aa", "1", "01", "11"];
export const similarKeys = story(3)
  .requests(
    10,
    "n0",
    SIMILAR_KEYS.map((key, i) => put(`v${i + 1}`, key)),
  )
  .requests(
    100,
    "n1",
    SIMILAR_KEYS.map((key) => get(key)),
  );

/** Two puts that know nothing of each other reach different replicas, and their hints are lost. */
export const rivalPuts = [0, 1, 2].map((alone) =>
  withLocals(
    story(5, { setup: { r: 1, w: 1 }, healAt: 2_000 })
      .partition([alone, 3], { forMs: 600 })
      .request(10, "n3", put("v1"))
      .request(10, "n4", put("v2"))
      .crash(["n3", "n4"], { at: 500 })
      .request(1_000, "n0", get()),
    1_600,
  ),
);

/** Hints for two replicas, one with an empty value, outlast two restarts with a put in between. */
export const restartedHints = (key: string): Story =>
  withLocals(
    story(3, { setup: { r: 1, w: 1 }, healAt: 2_500 })
      .partition("n1", { forMs: 600 })
      .partition("n2", { forMs: 1_200 })
      .requests(10, "n0", [put(""), put("v1", key)])
      .crash("n0", { at: 100, forMs: 10 })
      .request(200, "n0", put("v2", "y"))
      .crash("n0", { at: 900, forMs: 10 }),
    1_200 + HANDED_OVER_MS,
    ["x", key, "y"],
  );

const BOOT_KEYS = upTo(23).map((i) => `k${i}`);
/** n2 misses 12 puts of one boot and one of each later boot. Boot 1, put 11 is not boot 11, put 1. */
export const manyBoots = withLocals(
  BOOT_KEYS.slice(12).reduce(
    (before, key, i) =>
      before
        .crash("n0", { at: 200 + 100 * i, forMs: 10 })
        .request(250 + 100 * i, "n0", put("v1", key)),
    story(3, { healAt: 1_600 + HANDED_OVER_MS, limits: ROOMY })
      .partition("n2", { forMs: 1_400 })
      .requests(
        10,
        "n0",
        BOOT_KEYS.slice(0, 12).map((key) => put("v1", key)),
        { everyMs: 5 },
      ),
  ),
  1_400 + HANDED_OVER_MS,
  BOOT_KEYS,
);

const ODD_VALUES = [FRAGILE_TEXT, "null", "0", "a:b|c,d", '"é"'];
/** Values that do not survive trimming, parsing or splitting. */
export const oddValues = story(3)
  .requests(
    10,
    "n0",
    ODD_VALUES.map((value, i) => put(value, `k${i}`)),
  )
  .requests(
    100,
    "n1",
    ODD_VALUES.map((_, i) => get(`k${i}`)),
  );

/** The version of x outgrows a byte, and then three digits. */
export const manyVersions = story(3, { limits: ROOMY })
  .requests(
    0,
    "n0",
    upTo(1_010).map((i) => put(`v${i + 1}`)),
    { client: 0 },
  )
  .request(45_000, "all", get());

/** One node coordinates 300 requests at once. */
export const burst = story(3, { limits: ROOMY }).requests(
  10,
  "n0",
  upTo(300).map((i) => (i % 2 === 0 ? put("v1", `k${i}`) : get(`k${i}`))),
  { everyMs: 0 },
);
