import type { Scenarios, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/ad-click-service/stub.ts";
import { DAY_MS, MINUTE_MS, minuteOf, type Audience } from "./audience.ts";

type Step = Scene<Service, Audience> & { readonly via: number };
type Family<Name extends string> = Scenarios<Service, Audience, Name>;

const AD = "shoes";
/** `hash32` gives the first two the same value with seed 0, and the next two with seed 1. */
const SIMILAR_IDS = [
  "qr6n",
  "q11rm",
  "qzwc",
  "q1690",
  "Q1690",
  "q169",
  "q16",
  "constructor",
  "total",
];

const clickAged =
  (ageMs: number) =>
  ({ users, via }: Step): void =>
    void users.click(AD, ageMs, via);
const click = clickAged(0);
const late = clickAged(3 * MINUTE_MS);
const otherAd = ({ users, via }: Step): void => void users.click("shoes2", 0, via);
const report = ({ world, users, via }: Step): void => users.report(AD, 5, world.clockMs, via);

/** Sends the first click again. */
function copy({ users, via }: Step): void {
  const [first] = users.sent;
  if (first !== undefined) users.send(first.request.args, via);
}

/** Asks for the total of every ad, and for every minute in which the ad was clicked. */
function reportAll({ world, users }: Scene<Service, Audience>): void {
  const clicks = users.sent.map(({ request }) => request.args);
  for (const adId of new Set(clicks.map((it) => it.adId))) {
    const own = clicks.filter((it) => it.adId === adId);
    world.request("total", { adId });
    const minutes = own.map(({ atMs }) => minuteOf(atMs)).toSorted((a, b) => a - b);
    let askedUntil = 0;
    for (const fromMinute of minutes) {
      if (fromMinute < askedUntil) continue;
      world.request("counts", { adId, fromMinute, minutes: 5 });
      askedUntil = fromMinute + 5;
    }
  }
}

const CHECKED_AT_THE_END = { settleMs: 8_000, ending: reportAll, maxSteps: 4 };
const ONE_SERVER = { ...CHECKED_AT_THE_END, instances: 1, faults: false, maxSteps: 6 } as const;

export const clickedAds: Family<"click" | "otherAd" | "similarIds" | "similarAds" | "report"> = {
  ...ONE_SERVER,
  steps: {
    click,
    otherAd,
    report,
    similarIds({ world, users }) {
      if (users.sent.some(({ request }) => request.args.clickId === SIMILAR_IDS[0])) return;
      for (const clickId of SIMILAR_IDS) users.send({ clickId, adId: AD, atMs: world.clockMs });
    },
    similarAds: ({ users }) => SIMILAR_IDS.forEach((adId) => users.click(adId)),
  },
  stories: [
    ["report", 100, "click", "click", "otherAd", 5_500, "report"],
    ["click", MINUTE_MS, "click", 5_500, "report"],
    ["similarIds"],
    ["similarAds"],
  ],
};

export const lateClicks: Family<
  "click" | "late" | "almostTooLate" | "tooLate" | "early" | "tooEarly" | "aroundAMinute" | "report"
> = {
  ...ONE_SERVER,
  steps: {
    click,
    late,
    report,
    almostTooLate: clickAged(DAY_MS - 100),
    tooLate: clickAged(DAY_MS + 1),
    early: clickAged(-MINUTE_MS),
    tooEarly: clickAged(-MINUTE_MS - 1_000),
    aroundAMinute({ world, users }) {
      for (const beforeMs of [0, 1]) users.click(AD, (world.clockMs % MINUTE_MS) + beforeMs);
    },
  },
  stories: [
    ["click", "late", "click", "late", "click", 5_500, "report", "late", 5_500, "report"],
    ["early", 1_000, "almostTooLate", "click"],
    [30_000, "tooLate", "tooEarly", "almostTooLate", "early"],
    ["aroundAMinute"],
    // One batch goes back and forth between two minutes.
    Array.from({ length: 12 }, (_, at) => (at % 2 === 0 ? "click" : "late")),
  ],
};

export const copiedClicks: Family<"click" | "late" | "copy" | "sameMoment" | "hoursPass"> = {
  ...CHECKED_AT_THE_END,
  steps: {
    click,
    late,
    copy,
    sameMoment({ world, users, via }) {
      users.click(AD, world.clockMs - (users.sent[0]?.request.args.atMs ?? world.clockMs), via);
    },
    hoursPass({ world, users }) {
      const isQuiet = users.sent.every(({ request }) => request.endMs + 5_000 < world.nowMs);
      if (isQuiet) world.skipTime(DAY_MS - 10 * MINUTE_MS, "almost a day passes");
    },
  },
  stories: [
    ["click", "copy@2", 1_000, "sameMoment", 300, "copy"],
    ["late", 8_000, "hoursPass", 3_000, "click", 1_000, "copy@2"],
  ],
  history: { steps: ["sameMoment"] },
};

export const replayedLog: Family<
  "click" | "late" | "otherAd" | "crash" | "rewindOne" | "rewindAll"
> = {
  ...CHECKED_AT_THE_END,
  steps: {
    click,
    late,
    otherAd,
    crash: ({ world, via }) => world.crash(via),
    rewindOne: ({ world }) => world.rewindLog(1),
    rewindAll: ({ world }) => world.rewindLog(),
  },
  stories: [
    // A batch that fails has grown by the time that it comes again.
    ["click", "late@2", "otherAd", 400, "click", "click@2", 1_500, "rewindOne", "click"],
    ["click", 1_500, "click", 1_500, "crash", 1_000, "rewindAll", "click@2"],
  ],
  history: { steps: ["click"] },
  outages: ["db"],
};
