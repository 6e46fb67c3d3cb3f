import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Box, consumerOf, type Hop, isBatched, isLocal, stepOf } from "../../design/design.ts";
import { seconds } from "../../quantity/figures.ts";
import type { SlidingWindow } from "../../task/timed-work.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { lateSources } from "./late-sources.rule.ts";
import { bucketSeconds, hasUnmatchedBuckets } from "./time-buckets.ts";
import { timerSeconds } from "./timer-delays.ts";

interface Sums {
  readonly box: string;
  readonly data: string;
  readonly lengthSeconds: number;
  readonly limitSeconds: number;
}

const COUNTS: Sums = { box: "DB", data: "counts", lengthSeconds: 3_600, limitSeconds: 180 };

const MESSAGES = {
  "window-without-buckets": defineMessage({
    skill: "data-modeling",
    word: (p: Sums & { bucketSeconds: number | null }): Message => ({
      what: `A row of \`${p.data}\` in ${p.box} sums up ${p.bucketSeconds === null ? "all time" : seconds(p.bucketSeconds)}, but a window of ${seconds(p.lengthSeconds)} must drop old events within ${seconds(p.limitSeconds)}.`,
      why: "A sum does not say which of its events are old. A TTL or a reset drops the new events too.",
      hint: "Add a time bucket to the table's key, such as `minute pk`, and let a job skip or subtract the old buckets.",
    }),
    headline: (p) => [
      "Old events stay in the window",
      `\`${p.data}\` cannot tell them from new events.`,
    ],
    examples: [
      { ...COUNTS, bucketSeconds: null },
      { ...COUNTS, bucketSeconds: 3_600 },
    ],
  }),
  "window-stands-still": defineMessage({
    skill: "data-modeling",
    isOmission: true,
    word: (p: Sums & { everySeconds: number | null }): Message => ({
      what: `What this request returns is ${p.everySeconds === null ? "never computed" : `computed only every ${seconds(p.everySeconds)}`} from \`${p.data}\` in ${p.box}, but its window must move within ${seconds(p.limitSeconds)}.`,
      hint: `Let a job \`read ${p.data}\` at least that often, and \`write\` the totals where the next step gets them.`,
    }),
    headline: (p) => [
      "The window does not move in time",
      `The task allows ${seconds(p.limitSeconds)}.`,
    ],
    examples: [
      { ...COUNTS, everySeconds: null },
      { ...COUNTS, everySeconds: 3_600 },
    ],
  }),
  "window-not-checked": defineMessage({
    word: (p: Sums): Message => ({
      what: `Whether old events leave \`${p.data}\` in ${p.box}. kata sees no time buckets, or no step that drops the old ones.`,
    }),
    examples: [COUNTS],
  }),
};

export const SLIDING_WINDOWS_RULE: Rule<typeof MESSAGES> = {
  title: "Old events leave a sliding window",
  since: 4,
  stage: "request",
  needsAllRequests: true,
  find: stuckWindows,
  believes: unclearWindows,
  messages: MESSAGES,
};

function stuckWindows(blueprint: Blueprint, reader: Route): Finding[] {
  const findings: Finding[] = [];
  for (const window of blueprint.task.windows ?? []) {
    const writes = firstWrites(blueprint, window);
    const [write] = writes;
    if (window.readIn !== reader.request || write === undefined) continue;
    const sums = sumsAt(blueprint, window, write);
    const width = finestBucket(blueprint, window, writes) ?? 0;
    if (
      width > sums.limitSeconds &&
      onlyGrows(blueprint, window, writes) &&
      !hasUnmatchedBuckets(blueprint)
    ) {
      const params = { ...sums, bucketSeconds: width === Infinity ? null : width };
      findings.push(gate({ rule: "window-without-buckets", params }, write));
    }
    const slower = blueprint.hops.map(timerSeconds).filter((it) => it > sums.limitSeconds);
    const periods = [sums.limitSeconds, ...new Set(slower)].toSorted((a, b) => a - b);
    const everySeconds = periods.find((it) => reachesReader(blueprint, window, it)) ?? null;
    if (everySeconds === sums.limitSeconds || lateSources(blueprint, reader).length > 0) continue;
    const timer = blueprint.hops.find((hop) => hop.everySeconds === everySeconds);
    findings.push(
      gate({ rule: "window-stands-still", params: { ...sums, everySeconds } }, timer ?? write),
    );
  }
  return findings;
}

function unclearWindows(blueprint: Blueprint): Diagnostic[] {
  if (blueprint.routes.some((route) => stuckWindows(blueprint, route).length > 0)) return [];
  const unclear: Diagnostic[] = [];
  for (const window of blueprint.task.windows ?? []) {
    const writes = firstWrites(blueprint, window);
    const [write] = writes;
    if (write === undefined || rereadsEvents(blueprint, window)) continue;
    const params = sumsAt(blueprint, window, write);
    const hasBuckets = (finestBucket(blueprint, window, writes) ?? Infinity) <= params.limitSeconds;
    const moves = (hop: Hop): boolean =>
      blueprint.data(hop.name).isSummary === true &&
      timerSeconds(hop) > 0 &&
      timerSeconds(hop) <= params.limitSeconds;
    if (!hasBuckets || !blueprint.hops.some((hop) => hop !== write && moves(hop)))
      unclear.push({ rule: "window-not-checked", params });
  }
  return unclear;
}

function sumsAt(blueprint: Blueprint, { length, within }: SlidingWindow, write: Hop): Sums {
  return {
    box: write.to.name,
    data: write.ownName ?? write.name,
    lengthSeconds: blueprint.value(length),
    limitSeconds: blueprint.value(within),
  };
}

/** All that the requests which bring the events write, beginning with the sums. */
function firstWrites(blueprint: Blueprint, { data }: SlidingWindow): Hop[] {
  const hops = blueprint.data(data).writtenBy.flatMap((id) => blueprint.route(id)?.hops ?? []);
  const writes = hops.filter(({ verb }) => verb === "write");
  return writes.toSorted((a, b) => Number(b.name === data) - Number(a.name === data));
}

/** The finest bucket of the sums, or of the author's own data that is written with them. */
function finestBucket(
  blueprint: Blueprint,
  { data }: SlidingWindow,
  writes: readonly Hop[],
): number | undefined {
  const own = writes.filter(({ name }) => !blueprint.data(name).isListed).map(({ name }) => name);
  const widths = [data, ...own].map((name) => bucketSeconds(blueprint, name));
  return widths.includes(undefined) && !widths.includes(0)
    ? undefined
    : Math.min(...widths.map((it) => it ?? 0));
}

/** Whether the stored sums are only added to. A server's memory may hold buckets, and a lagging consumer may subtract. */
function onlyGrows(blueprint: Blueprint, window: SlidingWindow, writes: readonly Hop[]): boolean {
  const sums = writes.filter(({ name }) => name === window.data);
  const adds = (hop: Hop): boolean =>
    (hop.attributes.mode ?? (isBatched(hop) ? "" : "add")) === "add";
  const isFedTwice = blueprint.routes.some(
    ({ task, hops }) =>
      task === undefined &&
      hops.some(({ from, to }) => from.kind === "queue" || to.kind === "queue") &&
      hops.some((hop) => stepOf(hop) === `write ${window.data}`),
  );
  const hasOneFeed = new Set(sums.map(consumerOf)).size === 1 && !isFedTwice;
  return (
    hasOneFeed && sums.every(adds) && !writes.some(isLocal) && !rereadsEvents(blueprint, window)
  );
}

function rereadsEvents(blueprint: Blueprint, { events, within }: SlidingWindow): boolean {
  return blueprint.hops.some(
    (hop) =>
      hop.verb === "read" && hop.name === events && timerSeconds(hop) <= blueprint.value(within),
  );
}

/** Whether the events get to the window's reader without a job that has a longer period than this. */
function reachesReader(blueprint: Blueprint, window: SlidingWindow, maxSeconds: number): boolean {
  const sources = blueprint
    .data(window.data)
    .writtenBy.flatMap((id) => blueprint.route(id)?.hops ?? []);
  const isStoring = ({ verb }: Hop): boolean => verb === "write" || verb === "send";
  const stored = new Set(sources.filter(isStoring));
  const holds = (box: Box): boolean => [...stored].some(({ to }) => to === box);
  const getsEvents = (box: Box): boolean =>
    box.capacity.role === "logic" && sources.some(({ to }) => to === box);
  const takesSums = (hop: Hop): boolean => {
    const { verb, from, to, name } = hop;
    if (holds(from) || from.capacity.role === "broker") return true;
    // A server that gets the events may keep them in its memory without a step.
    if (isStoring(hop)) return getsEvents(from) && !isLocal(hop);
    if (verb !== "read")
      return (
        holds(to) || (getsEvents(to) && !sources.some((it) => it.from === to && isStoring(it)))
      );
    // A replica or a view is filled without a step.
    const isCopy =
      blueprint.writersOf(to, name).size === 0 && blueprint.fallbackOf(hop) === undefined;
    if (isCopy) return blueprint.data(name).loss !== "never" || name === window.events;
    return [...stored].some((it) => it.to === to && it.name === name);
  };
  for (let known = -1; known < stored.size;) {
    known = stored.size;
    for (const { request, hops } of blueprint.routes) {
      const timely = hops.filter((hop) => request !== undefined || timerSeconds(hop) <= maxSeconds);
      const at = timely.findIndex(takesSums);
      if (at >= 0 && request === window.readIn) return true;
      if (at >= 0 && request === undefined)
        for (const hop of timely.slice(at).filter(isStoring)) stored.add(hop);
    }
  }
  return false;
}
