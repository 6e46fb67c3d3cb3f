import type { Scenarios, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/netflix-service/stub.ts";
import type { Viewers } from "./viewers.ts";
import { pathsOf, PLAYABLE_MS } from "./wrong-playback.ts";
import { SAVED_MS } from "./wrong-resumes.ts";

type Stage = Scene<Service, Viewers>;
type Step = (step: Stage & { readonly via: number }) => void;
type Family<Name extends string> = Scenarios<Service, Viewers, Name>;

/** Time for the last request to be answered, on a retry if need be. */
const ANSWERED_MS = 1_500;
/** Faults fall in this time after the last step. It covers encoding the slow segment. */
const ENCODING_MS = 5_000;
const PATH_LIFETIME_MS = 60_000;
const ANN = { user: "ann", title: "dune" };

function publishing(title: string, version: number, segments: number): Step {
  return ({ world, via }) => void world.request("publish", { title, version, segments }, { via });
}

// Two versions are equally long, so that the number of paths does not tell them apart.
const publishV1 = publishing("dune", 1, 3);
const publishV2 = publishing("dune", 2, 3);
const publishV3 = publishing("dune", 3, 2);
const publishOther = publishing("dune1", 1, 2);
const watch: Step = ({ users, via }) => users.watch("dune", { via });
const emptyCache: Step = ({ world }) => world.emptyCache();

/** When every version is due, new viewers watch. Then one who paused goes on, with an empty CDN. */
function watchWhenDue({ world, users }: Stage, titles: readonly string[], via: number): void {
  const answersMs = world.requestsTo("publish").map(({ endMs }) => Math.min(endMs, world.nowMs));
  const dueMs = Math.max(0, Math.max(...answersMs) + PLAYABLE_MS + 100 - world.nowMs);
  const paused = users.playbacks.find(
    (it) =>
      pathsOf(it).length > 0 && it.play.startMs + PATH_LIFETIME_MS > world.nowMs + dueMs + 2_000,
  );
  world.after(dueMs, () => titles.forEach((title) => users.watch(title, { via })));
  if (paused === undefined) return;
  world.after(dueMs + 1_000, () => {
    users.cdn.empty();
    users.loadAll(paused);
  });
}

const WATCHED_AT_THE_END = { settleMs: ENCODING_MS, endingMs: PLAYABLE_MS + ANSWERED_MS };
const ONE_SERVER = {
  ...WATCHED_AT_THE_END,
  instances: 1,
  faults: false,
  maxSteps: 6,
  pausesMs: [0, 100, 1_500, 1_500, 5_000],
  ending: (stage: Stage) => watchWhenDue(stage, ["dune", "dune1", "Dune"], 0),
} as const;

export const firstReleases: Family<
  "publishV1" | "publishOther" | "publishCapital" | "watch" | "emptyCache"
> = {
  ...ONE_SERVER,
  // A title that starts like another: their keys must not run together.
  steps: { publishV1, publishOther, publishCapital: publishing("Dune", 1, 2), watch, emptyCache },
  stories: [
    ["watch", 100, "publishV1", 100, "watch", 1_500, "watch", 1_000, "watch"],
    ["publishV1", 1_500, "watch"],
    ["publishV1", "publishOther", 5_000, "emptyCache"],
    ["publishV1", 5_000, "publishCapital"],
  ],
};

export const newCuts: Family<
  "publishV1" | "publishV2" | "publishV3" | "publishV11" | "publishOther" | "watch"
> = {
  ...ONE_SERVER,
  steps: {
    publishV1,
    publishV2,
    publishV3,
    publishV11: publishing("dune", 11, 2),
    publishOther,
    watch,
  },
  stories: [
    ["publishV1", 8_000, "watch", 100, "publishV2", 2_000, "watch"],
    ["publishV1", 8_000, "watch", 100, "publishV3"],
    ["publishV2", 1_500, "publishV1"],
    ["publishV1", 8_000, "publishV2", 8_000, "publishV1"],
    // As text, 11 sorts before 2, and "dune" with 11 reads like "dune1" with 1.
    ["publishV2", 5_000, "publishV11", 5_000, "publishOther"],
  ],
};

export const interruptedEncoding: Family<"publishV1" | "publishV3" | "watch" | "emptyCache"> = {
  ...WATCHED_AT_THE_END,
  steps: { publishV1, publishV3, watch, emptyCache },
  maxSteps: 3,
  quietMs: PLAYABLE_MS + ANSWERED_MS,
  // A design may encode a repeated version again, so hundreds of repeats would hold up the next version.
  history: { steps: [] },
  outages: ["db", "blobs"],
  pausesMs: [0, 100, 1_500, 2_500],
  stories: [
    // These viewers come while only the slow segment is missing.
    ["publishV1", 1_800, "watch", 800, "watch@2", 100, "emptyCache"],
    // With a late answer, version 3 is completed while version 1 is being put on air.
    ["publishV1", 200, "publishV3@2"],
  ],
  ending: (stage) => watchWhenDue(stage, ["dune"], 1),
};

/** Sequences rise from 11, and those of late reports fall from 9. */
function reporting(direction: 1 | -1, watching = ANN): Step {
  return ({ world, users, via }) => {
    const count = world.requestsTo("progress").length + 1;
    users.report(watching, Math.max(1, 10 + direction * count), via);
  };
}

/** The viewer is at 0 s, skips ahead and goes back. The middle report arrives last. */
const startOver: Step = ({ world, via }) => {
  const sequence = 11 + world.requestsTo("progress").length;
  for (const offset of [0, 2, 1])
    world.request(
      "progress",
      { ...ANN, seconds: offset === 1 ? 60 : 0, sequence: sequence + offset },
      { via },
    );
};

export const reportedPositions: Family<
  "report" | "lateReport" | "reportOther" | "startOver" | "resume" | "crash" | "emptyCache"
> = {
  steps: {
    report: reporting(1),
    lateReport: reporting(-1),
    startOver,
    reportOther: reporting(1, { user: "ann", title: "alien" }),
    resume: ({ world, via }) => void world.request("resume", ANN, { via }),
    crash: ({ world, via }) => world.crash(via),
    emptyCache,
  },
  maxSteps: 4,
  history: { steps: ["report"] },
  pausesMs: [0, 100, 3_000, 10_500],
  stories: [
    ["report", 100, "lateReport", 100, "reportOther"],
    ["report", "report@2", 3_000, "report@2"],
    ["report", 10_500, "emptyCache", 100, "lateReport@2", 100, "resume@2"],
    // A viewer who never stops must be saved too.
    ["report", 3_000, "report", 3_000, "report", 3_000, "report", 1_500, "emptyCache", "resume@2"],
    ["report", 100, "emptyCache", "crash", 1_000, "report"],
    ["startOver"],
  ],
  settleMs: SAVED_MS + ANSWERED_MS,
  endingMs: 2_000,
  ending({ world }) {
    for (const via of [0, 1]) world.request("resume", ANN, { via });
    world.after(1_000, () => {
      world.emptyCache();
      for (const slot of [0, 1]) world.crash(slot);
    });
    world.after(1_600, () => world.request("resume", ANN));
  },
};
