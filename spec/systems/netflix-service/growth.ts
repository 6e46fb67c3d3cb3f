import { readGrowth, type Act, type Data, type Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/netflix-service/stub.ts";
import { encodersTaking } from "./encoder.ts";
import type { Viewers } from "./viewers.ts";
import { pathsOf, type Playback } from "./wrong-playback.ts";
import { SAVED_MS } from "./wrong-resumes.ts";

const FILMS = 4;
const SEGMENTS = 200;
const WATCH_VIEWERS = 4;
const WATCH_MS = 600_000;

export const moreMachines: Act<Service, Viewers> = {
  story:
    "One instance hears once from 15 new viewers a second, and 5 a second resume. Over 10 s later, the cache restarts empty, and some resume again. Then the same at 16 times the size.",
  endMs: 14_000,
  settleMs: SAVED_MS + 2_500,
  model: { instances: 1 },
  secondSize: 16,
  maxP99Ms: 2_000,
  maxBytesPerRequest: 270,
  play({ world, users, amount }) {
    let viewers = 0;
    const title = "theLongestNightOfAll";
    world.arrivals(15 * amount, [0, 14_000], () =>
      users.report({ user: `new${viewers++}`, title }, 1),
    );
    const resume = (): void =>
      void world.request("resume", { user: `new${world.random.below(viewers)}`, title });
    world.arrivals(5 * amount, [1_000, 14_000], resume);
    // The cache would hide saves that have fallen behind.
    const dueMs = 14_000 + SAVED_MS + 500;
    world.after(dueMs, () => world.emptyCache());
    world.arrivals(5 * amount, [dueMs, dueMs + 1_000], resume);
  },
};

export const longFilms: Data<Service, Viewers> = {
  forMs: FILMS * 30_000,
  extend: encodersTaking(10),
  load({ world }) {
    for (let film = 0; film < FILMS; film += 1) {
      const release = { title: `epic${film}`, version: 1, segments: SEGMENTS };
      world.after(film * 25_000, () => world.request("publish", release));
    }
  },
};

export const longUptime: Act<Service, Viewers> = {
  story:
    "One instance serves four films of 200 segments for 100 s. Each second, 8 new viewers resume, watch a segment that nobody has watched yet, report and leave for good. One user stays, and each second reports in 3 new titles and resumes 3 earlier ones.",
  endMs: 100_000,
  model: { instances: 1 },
  maxP99Ms: 2_000,
  maxMemoryGrowth: 200,
  limits: [
    {
      label: "plays without a film",
      unit: "%",
      limit: 1,
      measure: ({ users: { playbacks } }) =>
        (100 * playbacks.filter(isEmpty).length) / playbacks.length,
      explain: ({ users }) => [
        `play gave no paths for ${users.playbacks.find(isEmpty)?.play.args.title}, whose 200 segments had long been due`,
      ],
    },
    readGrowth(),
  ],
  play({ world, users }) {
    let viewers = 0;
    world.arrivals(8, [0, 100_000], () => {
      const index = Math.floor(viewers / FILMS);
      const watching = { user: `new${viewers}`, title: `epic${viewers++ % FILMS}` };
      world.request("resume", watching);
      users.watch(watching.title, {
        onStart: (playback) => users.load(playback, index % pathsOf(playback).length),
      });
      users.report(watching, 1);
    });
    let episodes = 0;
    const user = "regular";
    world.arrivals(3, [0, 100_000], () => {
      users.report({ user, title: `theLongestShow${episodes++}` }, 1);
      world.request("resume", { user, title: `theLongestShow${world.random.below(episodes)}` });
    });
  },
};

export const longWatch: Act<Service, Viewers> = {
  story:
    "On one instance, 4 viewers watch one title for 10 minutes. Each reports and resumes every 8 s.",
  endMs: WATCH_MS,
  model: { instances: 1 },
  maxP99Ms: 2_000,
  limits: [
    {
      label: "table growth",
      unit: "bytes",
      limit: 3_000,
      measure: bytesAddedInSecondHalf,
      explain: () => [
        "no viewer or title was new in the last 5 minutes, so look for rows that keep replaced positions",
      ],
    },
  ],
  play({ world, users }) {
    let reports = 0;
    world.arrivals(WATCH_VIEWERS / 8, [0, WATCH_MS], () => {
      const watching = { user: `new${reports % WATCH_VIEWERS}`, title: "epic" };
      users.report(watching, ++reports);
      world.request("resume", watching);
    });
  },
};

function bytesAddedInSecondHalf({ world }: Scene<Service, Viewers>): number {
  const calls = world.datacenter.network.calls.filter(
    ({ sentMs }) => sentMs >= world.nowMs - WATCH_MS / 2,
  );
  return Math.max(
    0,
    calls.reduce((sum, { storedBytes = 0 }) => sum + storedBytes, 0),
  );
}

function isEmpty(playback: Playback): boolean {
  return playback.play.isAnswered && pathsOf(playback).length === 0;
}
