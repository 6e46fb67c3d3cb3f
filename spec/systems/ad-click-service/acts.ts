import type { Act, Data, Scene } from "kata/harness/system";
import type { Click, Service } from "../../../katas/systems/ad-click-service/stub.ts";
import { DAY_MS, MINUTE_MS, type Audience } from "./audience.ts";

const ADS = Array.from({ length: 6 }, (_, number) => `ad${number}`);
const OLD_AD = "classic";
const OLD_AD_MINUTES = 1_200;
const OLD_AD_DAYS = 30;
const HOUR_MS = 60 * MINUTE_MS;
/** The time that one earlier day's clicks get to be counted, before the clock jumps. */
const LOAD_DAY_MS = 6_000;
/** From the last click to the last report. It leaves time for that click's answer. */
const COUNTED_MS = 5_500;
const COUNTING = { settleMs: COUNTED_MS + 100 };

type Stage = Scene<Service, Audience>;

export const history: Data<Service, Audience> = {
  forMs: OLD_AD_DAYS * LOAD_DAY_MS + MINUTE_MS,
  load({ world, users }) {
    for (let day = 0; day < OLD_AD_DAYS; day += 1) {
      world.after(day * LOAD_DAY_MS, () => {
        for (let hour = 0; hour < 24; hour += 1) users.click(OLD_AD, hour * HOUR_MS);
      });
      world.after((day + 1) * LOAD_DAY_MS - 100, () => world.skipTime(12 * DAY_MS, "12 days pass"));
    }
    const todayMs = OLD_AD_DAYS * LOAD_DAY_MS;
    let minutesAgo = OLD_AD_MINUTES;
    world.arrivals(1_000, [todayMs, todayMs + OLD_AD_MINUTES], () =>
      users.click(OLD_AD, minutesAgo-- * MINUTE_MS),
    );
  },
};

/** New clicks, with a few late clicks, copies and reports. In the end, every count must be exact. */
function traffic({ world, users }: Stage, endMs: number, perSecond: number, ads = ADS): void {
  const pick = <Item>(items: Item[]): Item => items[world.random.below(items.length)]!;
  const clicks: Click[] = [users.click(pick(ads))];
  world.arrivals(perSecond, [0, endMs], () => clicks.push(users.click(pick(ads))));
  world.arrivals(2, [0, endMs], () => {
    clicks.push(users.click(pick(ads), world.random.below(50 * MINUTE_MS)));
  });
  world.arrivals(5, [0, endMs], () => users.send(pick(clicks)));
  world.arrivals(1, [0, endMs + 5_000], () => users.report(pick(ads), 5));
  world.after(endMs + COUNTED_MS, () => ads.forEach((adId) => users.report(adId, 60)));
}

export const rushHour: Act<Service, Audience> = {
  story: "For 8 s, six ads share 1,200 clicks a second.",
  endMs: 8_000,
  ...COUNTING,
  dial: { what: "clicks a second", amount: 1_200 },
  play: (stage) => traffic(stage, 8_000, stage.amount),
};

export const oldAd: Act<Service, Audience> = {
  story:
    "An ad has had a click in each of the last 1,200 minutes, and in 720 earlier hours of the past year. Twice a second, it gets another, and its advertiser asks for the total and for five of those minutes.",
  endMs: 5_000,
  maxBytesPerRequest: 5_000,
  play({ world, users }) {
    world.arrivals(2, [0, 5_000], () => {
      users.click(OLD_AD);
      users.report(OLD_AD, 5, world.clockMs - world.random.below(OLD_AD_MINUTES) * MINUTE_MS);
    });
  },
};

export const moreMachines: Act<Service, Audience> = {
  story:
    "40 clicks a second, each on a different ad, while every call to the table takes 40 ms longer. Then the same at 8 times the size, where the log has as many partitions as before, so each partition must keep up with 40 ads a second.",
  endMs: 4_000,
  ...COUNTING,
  secondSize: 8,
  dial: { what: "clicks a second", amount: 40 },
  play({ world, users, amount }) {
    world.slowDb(40, 4_000 + COUNTED_MS);
    world.arrivals(amount, [0, 4_000], () => {
      const { adId } = users.click(`small${users.sent.length}`);
      if (world.random.below(20) === 0) world.after(COUNTED_MS, () => users.report(adId, 2));
    });
  },
};

export const hotAd: Act<Service, Audience> = {
  story: "For 4 s, one ad gets 1,600 clicks a second.",
  endMs: 4_000,
  ...COUNTING,
  dial: { what: "clicks a second", amount: 1_600 },
  play: (stage) => traffic(stage, 4_000, stage.amount, ["finale"]),
};

export const busyMinute: Act<Service, Audience> = {
  story: "For a whole minute, one ad gets 60 clicks a second.",
  endMs: MINUTE_MS,
  ...COUNTING,
  maxBytesPerRequest: 1_200,
  play: (stage) => traffic(stage, MINUTE_MS, 60, ["finale"]),
};

export const badDeploy: Act<Service, Audience> = {
  story:
    "Three ads share 200 clicks a second. The cache is emptied, the instances crash one after the other, each partition is rewound by 100 records, and some batches come twice.",
  endMs: 7_000,
  ...COUNTING,
  model: { duplicateShare: 0.05 },
  maxP99Ms: 1_000,
  play(stage) {
    const { world } = stage;
    traffic(stage, 7_000, 200, ADS.slice(0, 3));
    world.after(2_000, () => world.emptyCache());
    for (const slot of [0, 1, 2, 3]) world.after(2_000 + 1_000 * slot, () => world.crash(slot));
    world.after(6_500, () => world.rewindLog(100));
  },
};

export const longUptime: Act<Service, Audience> = {
  story:
    "One instance runs for 90 s. Ten times a second, a new ad gets a click, a copy of that click, a click that is hours late, and then its only report. Just as often, a click on an unknown ad is refused, and somebody asks for that ad's total.",
  endMs: 90_000,
  model: { instances: 1 },
  maxMemoryGrowth: 200,
  play({ world, users }) {
    world.arrivals(10, [0, 90_000], () => {
      const click = users.click(`brief${users.sent.length}`);
      users.send(click);
      users.click(click.adId, HOUR_MS + world.random.below(22 * HOUR_MS));
      world.after(COUNTED_MS, () => users.report(click.adId, 2));
      const refused = users.click(`unknown${users.sent.length}`, 2 * DAY_MS);
      world.request("total", { adId: refused.adId });
    });
  },
};
