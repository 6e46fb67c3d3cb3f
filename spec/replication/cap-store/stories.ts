/** Scenarios built around one specific failure. */
import { FRAGILE_TEXT, scenario, type ScenarioBuilder } from "kata/harness";
import type { Request } from "../../../katas/replication/cap-store/stub.ts";
import {
  CLIENT_TIMEOUT_MS,
  CONVERGED_MS,
  type Mode,
  type Setup,
  type StoreScenario,
} from "./cluster.ts";

type Story = ScenarioBuilder<Request, Setup>;

const put = (value: string, key = "x"): Request => ({ op: "put", key, value });
const get = (key = "x"): Request => ({ op: "get", key });
const story = (mode: Mode, nodes = 3): Story => scenario(nodes, { setup: { mode } });

export const partitionStory = scenario(story("PA/EC"), { healAt: 550 })
  .partition("n0", { forMs: 480 })
  .request(10, "n1", put("1"))
  .request(50, "n0", get());

/** A put is read and overwritten at its own node, and then read there and elsewhere. */
export const overwrite = (mode: Mode): Story =>
  scenario(story(mode), { healAt: 140, settle: 50 })
    .requests(10, "n0", [put("1"), get(), put("2")], { everyMs: 50 })
    .request(150, ["n0", "n1"], get());

/** A put reaches only n1, which is then the only node that can tell n2. */
export const oneWitness = story("PC/EC")
  .partition("n2", { forMs: 600 })
  .request(10, "n0", put("1"))
  .partition("n0", { at: 600, forMs: 600 })
  .request(700, "n2", get());

/** A put may get no further than n0. A get there sees it, and then the others are asked alone. */
export function halfWritten(spec: { nodes: number; cutMs: number; reader: number }): Story {
  const { nodes, cutMs, reader } = spec;
  return story("PC/EC", nodes)
    .request(0, nodes - 1, put("old"))
    .request(100, "n0", put("new"))
    .cut("n0", "all", { at: cutMs, forMs: 600 - cutMs })
    .partition(nodes === 3 ? [2] : [3, 4], { at: 600, forMs: 600 })
    .request(700, reader, get())
    .partition(nodes === 3 ? [0] : [0, reader], { at: 1_200, forMs: 600 })
    .request(1_300, nodes - 1, get());
}

/** n0 and n1 lose the other three in the middle of a put, and those are asked afterward. */
export const splitDuringPut = (cutMs: number): Story =>
  story("PC/EC", 5)
    .request(100, "n0", put("1"))
    .partition(["n0", "n1"], { at: cutMs, forMs: 1_000 })
    .request(700, "n4", get());

/** n0 can reach only n1, whose first answers all come twice. */
export const echoingNeighbor = [0, 1, 2, 3].reduce<Story>(
  (told, nth) => told.duplicate("n1", "n0", { nth, afterMs: 1 }),
  story("PC/EC", 5).partition(["n0", "n1"], { forMs: 1_000 }).request(10, "n0", put("1")),
);

/** n0 and n1 have missed a put. When n0 is asked, n1 answers first. */
export const staleNeighbor = story("PC/EC", 5)
  .partition(["n0", "n1"], { forMs: 600 })
  .request(10, "n4", put("1"))
  .hold(["n2", "n3", "n4"], "n0", { at: 600, forMs: 30 })
  .request(600, "n0", get());

/** n0's put stays open and is overwritten. Only then does n2's first answer reach it. */
export const straggler = story("PC/EC")
  .delay("n2", "n0", { byMs: 250 })
  .request(100, "n0", put("1"))
  .cut(["n1", "n2"], "n0", { at: 116, forMs: 20 })
  .requests(150, "n1", [get(), put("2")], { everyMs: 50 })
  .request(600, "n2", get());

/** Answers to n0's first get arrive after it has timed out, or restarted, and is asked again. */
export function lateAnswers(key: string): Story[] {
  const timesOut = story("PC/EC")
    .hold("all", "n0", { forMs: 700 })
    .request(10, "n0", get())
    .request(100, "n1", put("1", key))
    .request(690, "n0", get(key));
  return [timesOut, timesOut.crash("n0", { at: 50, forMs: 10 })];
}

/** n0's put times out in either round. Meanwhile its next put is read, and n0 is read again. */
export const slowPut = (cutMs: number): Story =>
  story("PA/EC")
    .partition("n0", { at: cutMs, forMs: 140 - cutMs })
    .requests(100, "n0", [put("1"), get(), put("2"), get()], { everyMs: 50 })
    .request(700, "n0", get());

/** n0 overwrites what it has read from a node with a fast clock, and then its own clock steps back. */
export const wrongClocks = (mode: Mode): Story =>
  story(mode)
    .skew("n0", { byMs: 3_000 })
    .skew("n1", { byMs: 6_000 })
    .request(10, "n1", put("1"))
    .requests(500, "n0", [get(), put("2"), get()], { everyMs: 100 })
    .skew("n0", { at: 800, byMs: -3_000 })
    .requests(900, "n0", [put("3"), get()], { everyMs: 100 });

/** x goes back to its first value. n1 misses the value in between, and n2 the return. */
export const valueReturns = (mode: Mode): Story =>
  story(mode)
    .requests(10, "n0", [put("1"), put("2"), put("1")], { everyMs: 100 })
    .partition("n1", { at: 100, forMs: 110 })
    .partition("n2", { at: 210, forMs: 80 })
    .partition("n0", { at: 290, forMs: 600 })
    .request(310, ["n1", "n2"], get());

/** A put reaches only n0, while a get is open there. Then the other three are asked alone. */
export const putDuringGet = (putMs: number): Story =>
  story("PC/EC", 5)
    .request(0, "n4", put("old"))
    .request(100, "n0", get())
    .request(putMs, "n1", put("new"))
    .cut("n1", ["n2", "n3", "n4"], { at: putMs + 13, forMs: 700 })
    .partition(["n0", "n1"], { at: 150, forMs: 700 })
    .request(300, "n4", get());

const missesPuts = story("PA/EC")
  .partition("n0", { forMs: 320 })
  .requests(10, "n1", [put("1"), put("2")], { everyMs: 90 });

/** n0 is asked as soon as it can reach the others again. */
export const justBack = [
  missesPuts.request(320, "n0", get()),
  missesPuts.request(320, "n0", put("3")).request(420, "n2", get()),
];

/** n0 reads one key from the others. Cut off, it puts another, restarts, and is asked for both. */
export const aloneAfterRestart = (mode: Mode): Story =>
  story(mode)
    .partition("n0", { forMs: 320 })
    .request(10, "n1", put("1"))
    .request(320, "n0", get())
    .partition("n0", { at: 360, forMs: 1_500 })
    .request(400, "n0", put("2", "y"))
    .crash("n0", { at: 850, forMs: 10 })
    .requests(900, "n0", [get(), get("y")]);

/** Both sides of a partition put the same key, and are read again while they learn of each other. */
export function bothSidesWrite(mode: Mode, alone: number): Story {
  const split = story(mode)
    .partition(alone, { forMs: 600 })
    .request(10, alone, put("1"))
    .request(10, "n1", put("2"))
    .requests(550, "all", [get(), get(), get()], { everyMs: 100 });
  return withIsolatedGets(split, 1_200);
}

/** Only n1 hears from n0, which then dies for good. */
export function writerDies(mode: Mode, nodes: number): Story {
  const dies = story(mode, nodes)
    .partition(["n0", "n1"], { forMs: 1_000 })
    .request(10, "n0", put("1"))
    .crash("n0", { at: 900 });
  return withIsolatedGets(dies, 1_000);
}

const FIRST_VALUES = ["", FRAGILE_TEXT];
const putsOf = (keys: readonly string[]): Request[] =>
  keys.map((key, i) => put(FIRST_VALUES[i] ?? `v${i}`, key));

export const putsThenGets = (keys: readonly string[]): Story =>
  story("PC/EC")
    .requests(10, "n0", putsOf(keys))
    .crash("all", { at: 100, forMs: 10 })
    .requests(
      200,
      "all",
      keys.map((key) => get(key)),
    );

/** Many requests are open at once on a node that is cut off, and then restarts. */
export function backlog(mode: Mode, keys: readonly string[]): Story {
  const restarts = story(mode)
    .partition("n0", { forMs: 600 })
    .requests(10, "n0", putsOf(keys))
    .crash("n0", { at: 500, forMs: 50 });
  return withIsolatedGets(restarts, 600);
}

/** Adds a get of each key at each node, once the cluster has had time to converge after `quietMs`. */
export function withFinalGets(before: StoreScenario, quietMs: number): Story {
  const { ops, healAt } = before;
  const at = quietMs + CONVERGED_MS;
  const keys = [...new Set(ops.map(({ req }) => req.key))];
  // A scenario has at most 1,000 clients: of many keys, ask for the first and last.
  const gets = keys.filter((_, i) => i < 20 || i >= keys.length - 20).map((key) => get(key));
  const settle = at + CLIENT_TIMEOUT_MS + 1 - healAt;
  return scenario(before, { healAt, settle }).requests(at, "all", gets);
}

/** Cuts every link for the final gets, which must show own copies and not ask a majority. */
export function withIsolatedGets(before: StoreScenario, quietMs: number): Story {
  const at = quietMs + CONVERGED_MS;
  const isolated = scenario(before, { healAt: at + CLIENT_TIMEOUT_MS + 1 });
  return withFinalGets(isolated.cut("all", "all", { at, forMs: CLIENT_TIMEOUT_MS }), quietMs);
}

/** All puts are open at once, and then all gets. */
export const crowd = (keys: readonly string[]): Story =>
  story("PC/EC")
    .requests(10, "n0", putsOf(keys))
    .requests(
      200,
      "n1",
      keys.map((key) => get(key)),
    );
