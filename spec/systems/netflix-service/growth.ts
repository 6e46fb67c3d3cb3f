import type { Act, Data } from "kata/harness/system";
import type { Service } from "../../../katas/systems/netflix-service/stub.ts";
import { encodersTaking } from "./encoder.ts";
import type { Viewers } from "./viewers.ts";
import { pathsOf, type Playback } from "./wrong-playback.ts";

const FILMS = 4;
const SEGMENTS = 200;

export const moreMachines: Act<Service, Viewers> = {
  story:
    "One instance hears once from 15 new viewers a second, and 5 a second resume. Then the same at 16 times the size.",
  endMs: 14_000,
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
    world.arrivals(5 * amount, [1_000, 14_000], () => {
      world.request("resume", { user: `new${world.random.below(viewers)}`, title });
    });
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
    "One instance serves four films of 200 segments for 100 s. Each second, 8 new viewers resume, watch a segment that nobody has watched yet, report and leave for good.",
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
  },
};

function isEmpty(playback: Playback): boolean {
  return playback.play.isAnswered && pathsOf(playback).length === 0;
}
