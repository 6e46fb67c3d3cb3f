import { zipf, type Act, type Data, type Scene } from "kata/harness/system";
import type { Service, Watching } from "../../../katas/systems/netflix-service/stub.ts";
import { encodersTaking } from "./encoder.ts";
import type { Viewers } from "./viewers.ts";
import { pathsOf, PLAYABLE_MS, type Playback } from "./wrong-playback.ts";
import { SAVED_MS } from "./wrong-resumes.ts";

const TITLES = 20;
const SEGMENTS = 6;
const EARLIER_VIEWERS = 1_000;
const STREAMING = { gapMs: 250 };
/** Slow enough for the blob store. */
const SKIM_GAP_MS = 25;

type Stage = Scene<Service, Viewers>;

const titleOf = (rank: number): string => `film${rank + 1}`;
const viewerOf = (number: number): Watching => ({
  user: `v${number}`,
  title: titleOf(number % TITLES),
});

export const catalog: Data<Service, Viewers> = {
  forMs: TITLES * 1_000 + PLAYABLE_MS + 1_000,
  extend: encodersTaking(10),
  load({ world }) {
    let rank = 0;
    world.arrivals(1, [0, TITLES * 1_000], () => {
      world.request("publish", { title: titleOf(rank++), version: 1, segments: SEGMENTS });
    });
  },
};

/**
 * Only for the last level: before it, a service has no `progress`. There are no titles, so that a
 * copy of the catalog in each instance does not count against the limits on bytes.
 */
export const positions: Data<Service, Viewers> = {
  forMs: 40_000,
  load({ world, users }) {
    let viewer = 0;
    world.arrivals(EARLIER_VIEWERS / 10, [0, 10_000], () => users.report(viewerOf(viewer++), 1));
  },
};

function playByPopularity(
  { world, users }: Stage,
  perSecond: number,
  endMs: number,
  titles = TITLES,
): void {
  const popular = zipf(titles, world.random);
  world.arrivals(perSecond, [0, endMs], () => users.watch(titleOf(popular()), STREAMING));
}

/** Checks every segment of a film, from the end, where a gap is most likely. Then the act may end. */
function skim({ world, users }: Stage, playback: Playback, earliestEndMs: number): void {
  const { length } = pathsOf(playback);
  for (let step = 0; step < length; step += 1) {
    world.after(step * SKIM_GAP_MS, () => users.load(playback, length - 1 - step));
  }
  world.after(Math.max(length * SKIM_GAP_MS, earliestEndMs - world.nowMs), () => world.finish());
}

function secondsUntilPlayable({ world, users }: Stage): number {
  const { args, startMs } = world.requestsTo("publish")[0]!;
  const playable = users.playbacks.filter(
    (it) => it.play.args.title === args.title && pathsOf(it).length > 0,
  );
  return (Math.min(...playable.map(({ play }) => play.endMs)) - startMs) / 1_000;
}

function encodingTimes({ world }: Stage): string[] {
  const { segments } = world.requestsTo("publish")[0]!.args;
  return [
    `${segments} segments take one instance ${Math.ceil(segments / 4)} s, and all four instances ${Math.ceil(segments / 16)} s, plus whatever a crash makes them repeat`,
  ];
}

export const featureFilm: Act<Service, Viewers> = {
  story:
    "A new film of 160 segments is published, beside 2 plays a second. Each instance crashes once, and the queue delivers one message in ten twice.",
  endMs: 20_000,
  settleMs: 40_000,
  model: { duplicateShare: 0.1 },
  dial: { what: "segments", amount: 160 },
  maxP99Ms: 2_000,
  limits: [
    {
      label: "until it plays",
      unit: "s",
      limit: 25,
      measure: secondsUntilPlayable,
      explain: encodingTimes,
    },
  ],
  play(stage) {
    const { world, users, amount } = stage;
    // Unknown until now, so that it cannot be encoded while the data loads.
    const title = `epic${world.random.below(1_000_000)}`;
    const endMs = world.nowMs + 20_000;
    let isPlayable = false;
    const onStart = (playback: Playback): void => {
      if (isPlayable) return;
      isPlayable = true;
      world.announce("the film plays");
      skim(stage, playback, endMs);
    };
    playByPopularity(stage, 2, 20_000);
    world.after(500, () => world.request("publish", { title, version: 1, segments: amount }));
    world.arrivals(4, [1_000, 55_000], () => {
      if (!isPlayable) users.watch(title, { onStart });
    });
    for (const slot of [0, 1, 2, 3]) world.after(2_500 + 900 * slot, () => world.crash(slot));
  },
};

export const evening: Act<Service, Viewers> = {
  story: "An ordinary evening: 80 viewers a second start one of the 20 titles.",
  endMs: 6_000,
  maxP99Ms: 1_000,
  limits: [
    {
      label: "CDN misses",
      unit: "%",
      limit: 25,
      measure: ({ users }) => users.cdn.missedPercent,
      explain: ({ users }) => users.cdn.explainMisses(),
    },
  ],
  play: (stage) => playByPopularity(stage, 80, 6_000),
};

export const premiere: Act<Service, Viewers> = {
  story:
    "Half a second after the instances boot, 1,000 viewers start the same title within one second, beside 4 other plays a second. There is no warm-up.",
  // With one, copying every segment into every instance would be free.
  warmUpMs: 0,
  endMs: 3_000,
  settleMs: 500,
  dial: { what: "viewers", amount: 1_000 },
  maxP99Ms: 1_000,
  play(stage) {
    const { world, users, amount } = stage;
    playByPopularity(stage, 4, 3_000, TITLES - 1);
    world.after(500, () => world.announce("the premiere starts"));
    world.arrivals(amount, [500, 1_500], () => users.watch(titleOf(TITLES - 1), STREAMING));
  },
};

/** Viewers report every second, and others resume. When the last reports are due, some more do. */
function reportPositions(
  { world, users }: Stage,
  viewers: number,
  endMs: number,
  instanceOf: (viewer: number) => number,
): void {
  let sent = 0;
  const resume = (first: number, count: number): void =>
    void world.request("resume", viewerOf(first + world.random.below(count)));
  world.arrivals(viewers, [0, endMs], () => {
    const viewer = sent % viewers;
    const sequence = 1 + Math.floor(sent++ / viewers);
    users.report(viewerOf(EARLIER_VIEWERS + viewer), sequence, instanceOf(viewer));
  });
  world.arrivals(20, [0, endMs], () => resume(0, EARLIER_VIEWERS));
  world.arrivals(10, [0, endMs], () => resume(EARLIER_VIEWERS, viewers));
  const dueMs = endMs + SAVED_MS + 500;
  world.after(dueMs, () => world.emptyCache());
  world.arrivals(20, [dueMs, dueMs + 2_000], () => resume(EARLIER_VIEWERS, viewers));
}

const RESUMED_LATER = { settleMs: SAVED_MS + 2_500, maxP99Ms: 2_000 };

export const heartbeats: Act<Service, Viewers> = {
  story:
    "For 12 s, 500 viewers report once a second, each always to the same instance, and 30 a second resume. Over 10 s later, the cache restarts empty, and some resume again.",
  endMs: 12_000,
  ...RESUMED_LATER,
  dial: { what: "viewers", amount: 500 },
  maxBytesPerRequest: 300,
  play: (stage) => reportPositions(stage, stage.amount, 12_000, (viewer) => viewer),
};

export const badNight: Act<Service, Viewers> = {
  story:
    "For 14 s, 100 viewers report once a second, to any instance, and 30 a second resume. After 12 s, the cache restarts empty and two instances crash.",
  endMs: 14_000,
  ...RESUMED_LATER,
  model: { duplicateShare: 0.1 },
  play(stage) {
    const { world } = stage;
    reportPositions(stage, 100, 14_000, () => world.random.below(4));
    world.after(12_000, () => {
      world.emptyCache();
      for (const slot of [0, 2]) world.crash(slot);
    });
  },
};

/** So few requests that they cannot hide what an instance reads before its first answer. */
export const coldStart: Act<Service, Viewers> = {
  story:
    "The instances boot, and the cache restarts empty. Within a second, 12 of the 1,000 earlier viewers resume. Nothing else happens, and there is no warm-up.",
  warmUpMs: 0,
  // Bytes count until here, so a read that is put off any longer breaks the limit on latency.
  endMs: 2_000,
  maxP99Ms: 1_000,
  maxBytesPerRequest: 1_000,
  play({ world }) {
    world.emptyCache();
    world.arrivals(12, [0, 1_000], () => {
      world.request("resume", viewerOf(world.random.below(EARLIER_VIEWERS)));
    });
  },
};
