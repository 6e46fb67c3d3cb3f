import type { Act, Data } from "kata/harness/system";
import type { Service } from "../../../katas/systems/twitter-service/stub.ts";
import type { Members } from "./members.ts";

const FOLLOWERS = 1_000;
/** More than the usual caps of 3, 5 and 10, and few enough for one page to need them all. */
const STARS = Array.from({ length: 11 }, (_, at) => `star${at}`);
const READERS = 4;
const OLD_POSTS = 300;

export const hallOfFame: Data<Service, Members> = {
  forMs: 28_000,
  load({ world, users }) {
    for (let at = 0; at < FOLLOWERS; at += 1)
      world.after(10 * at, () => users.follow(`u${at}`, at < READERS ? [...STARS, "u999"] : STARS));
    world.arrivals(OLD_POSTS / 20, [1_000, 21_000], () => users.post("u999", { length: 140 }));
    for (const [at, star] of STARS.entries())
      world.after(21_500 + 200 * at, () => users.post(star));
  },
};

export const manyStars: Act<Service, Members> = {
  story:
    "With data of its own: four readers follow a friend who has sent 300 posts of 140 characters, and 11 celebrities who have each posted once since. Each reader opens one timeline.",
  endMs: 2_500,
  maxP99Ms: 1_000,
  maxBytesPerRequest: 25_000,
  play({ world, users }) {
    for (let at = 0; at < READERS; at += 1)
      world.after(1_000 + 250 * at, () => users.read(`u${at}`, at));
  },
};
