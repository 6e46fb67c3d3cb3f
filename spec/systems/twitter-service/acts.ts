import type { Act, Data, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/twitter-service/stub.ts";
import type { Members } from "./members.ts";

/** Users are numbered: the regulars are the first of the authors, and the quiet users come last. */
const USERS = 1_000;
const AUTHORS = 600;
const REGULARS = 200;
const FOLLOWED = 30;
const CELEBRITY = "star";
const USUAL_LENGTH = 60;
const MAX_LENGTH = 280;
const BUSY_INSTANCES = 40;

type Stage = Scene<Service, Members>;

function someone({ world }: Stage, from: number, to: number): string {
  return `u${from + world.random.below(to - from)}`;
}

function authorsFor(stage: Stage, user: string, count: number): string[] {
  const authors = new Set<string>();
  while (authors.size < count) authors.add(someone(stage, 0, AUTHORS)).delete(user);
  return [...authors];
}

/** Quiet users come in pairs, who follow each other. */
function friendOf(number: number): string {
  return `u${number % 2 === 0 ? number + 1 : number - 1}`;
}

/** Everybody follows, each author posts once, and each regular reads. */
function networkWith(fans: number): Data<Service, Members> {
  return {
    forMs: 8_000,
    load(stage) {
      const { world, users } = stage;
      const inTurn = (
        count: number,
        fromMs: number,
        act: (user: string, at: number) => void,
      ): void => {
        for (let at = 0; at < count; at += 1) world.after(fromMs + at, () => act(`u${at}`, at));
      };
      inTurn(Math.max(fans, REGULARS), 0, (user, at) => {
        const targets = at < REGULARS ? authorsFor(stage, user, FOLLOWED) : [];
        if (at >= AUTHORS) targets.push(friendOf(at));
        if (at < fans) targets.push(CELEBRITY);
        users.follow(user, targets);
      });
      inTurn(AUTHORS, 2_000, (author) => users.post(author, { length: USUAL_LENGTH }));
      world.after(2_700, () => users.post(CELEBRITY, { length: USUAL_LENGTH }));
      inTurn(REGULARS, 7_000, (user) => users.read(user));
    },
  };
}

export const network = networkWith(USERS);

/** Regulars read, and one a second follows somebody new. Authors post, and look at the result. */
function traffic(stage: Stage, endMs: number, reads: number, posts = 3): void {
  const { world, users } = stage;
  world.arrivals(reads, [0, endMs], () => users.read(someone(stage, 0, REGULARS)));
  world.arrivals(posts, [0, endMs], () => {
    users.post(someone(stage, 0, AUTHORS), { length: USUAL_LENGTH, thenReads: true });
  });
  world.arrivals(1, [0, endMs], () => {
    const user = someone(stage, 0, REGULARS);
    users.follow(user, authorsFor(stage, user, 1));
  });
}

export const tenTimesReads: Act<Service, Members> = {
  story: "Ten times the reads: 150 timelines and 3 posts a second, on 24 instances.",
  endMs: 5_000,
  // With this many, an instance's own memory is a poor cache.
  model: { instances: 24 },
  dial: { what: "timelines a second", amount: 150 },
  // Instances that boot together refresh together, and their reads of one partition then stand in line.
  maxP99Ms: 1_000,
  maxDollarsPerMillion: 3,
  play: (stage) => traffic(stage, 5_000, stage.amount),
};

/** Among millions of authors, few are read twice within seconds. Among 600, that takes light traffic. */
export const quietHour: Act<Service, Members> = {
  story:
    "For 4 s, regulars open only 5 timelines a second, so the readers of any one second have few authors in common. Nobody posts, and the cache still holds what has not expired since their last visit, a few seconds ago.",
  endMs: 7_000,
  warmUpMs: 3_000,
  maxDollarsPerMillion: 4,
  play(stage) {
    stage.world.arrivals(5, [3_000, 7_000], () => stage.users.read(someone(stage, 0, REGULARS)));
  },
};

export const busyNight: Act<Service, Members> = {
  story:
    "On 40 instances, the quiet users send 60 posts a second, of 280 characters, and a few of their followers look. In the last 2 s, each instance also serves one regular's timeline.",
  endMs: 7_000,
  // Whatever every instance has to hear is paid for this many times.
  model: { instances: BUSY_INSTANCES },
  dial: { what: "posts a second", amount: 60 },
  maxP99Ms: 1_000,
  maxBytesPerRequest: 2_500,
  play(stage) {
    const { world, users, amount } = stage;
    let sent = 0;
    world.arrivals(amount, [0, 7_000], () => {
      const author = AUTHORS + world.random.below(USERS - AUTHORS);
      users.post(`u${author}`, { length: MAX_LENGTH });
      if (sent++ % 15 === 0) world.after(3_500, () => users.read(friendOf(author)));
    });
    // Late, so that an instance which catches up only when it is asked has to read it all.
    let via = 0;
    world.arrivals(BUSY_INSTANCES / 2, [5_000, 7_000], () => {
      users.read(someone(stage, 0, REGULARS), via++);
    });
  },
};

export const celebrity: Act<Service, Members> = {
  story:
    "The celebrity posts 10 times in 2.5 s, to 1,000 followers. Regulars open 60 timelines a second, and the other users 20.",
  endMs: 7_000,
  dial: { what: "followers", amount: USERS, data: networkWith },
  play(stage) {
    const { world, users } = stage;
    traffic(stage, 7_000, 60);
    world.arrivals(20, [0, 7_000], () => users.read(someone(stage, REGULARS, USERS)));
    world.after(1_000, () => world.announce("the celebrity starts posting"));
    world.arrivals(4, [1_000, 3_500], () => users.post(CELEBRITY, { length: USUAL_LENGTH }));
  },
};

export const cacheDies: Act<Service, Members> = {
  story: "At 70 timelines and 3 posts a second, the cache is down for 4 s and comes back empty.",
  endMs: 6_500,
  dial: { what: "timelines a second", amount: 70 },
  maxP99Ms: 1_500,
  play(stage) {
    traffic(stage, 6_500, stage.amount);
    stage.world.after(1_000, () => stage.world.emptyCache(4_000));
  },
};

export const restarts: Act<Service, Members> = {
  story:
    "At 40 timelines and 10 posts a second, the instances crash one after the other. The queue delivers some messages twice, and the bus loses everything for 2 s.",
  endMs: 7_000,
  model: { duplicateShare: 0.3 },
  maxP99Ms: 1_000,
  play(stage) {
    const { world } = stage;
    traffic(stage, 7_000, 30, 10);
    world.after(2_000, () => world.stopBus(2_000));
    for (const slot of [0, 1, 2, 3]) world.after(1_200 + 800 * slot, () => world.crash(slot));
  },
};

/** Each newcomer follows the one before, posts, and opens their timeline. */
function newcomers({ world, users }: Stage, perSecond: number, endMs: number): void {
  let count = 0;
  world.arrivals(perSecond, [0, endMs], () => {
    const [earlier, user] = [`new${count}`, `new${++count}`];
    users.follow(user, [earlier]);
    world.after(400, () => users.post(user, { length: USUAL_LENGTH, thenReads: true }));
  });
}

export const moreMachines: Act<Service, Members> = {
  story:
    "On 2 instances, 25 new users a second each follow the previous new user and nobody else, post, and open their timeline. Quiet users, who follow the celebrity, open 20 timelines a second. Then the same at 16 times the size.",
  endMs: 3_000,
  model: { instances: 2 },
  secondSize: 16,
  dial: { what: "new users a second", amount: 25 },
  maxP99Ms: 1_000,
  play(stage) {
    const { world, users, amount } = stage;
    newcomers(stage, amount, 3_000);
    world.arrivals(0.8 * amount, [0, 3_000], () => users.read(someone(stage, AUTHORS, USERS)));
  },
};

export const longUptime: Act<Service, Members> = {
  story:
    "One instance runs for 100 s. Each second, 8 new users each follow the previous new user and nobody else, post, open their timeline and leave for good.",
  endMs: 100_000,
  model: { instances: 1 },
  maxMemoryGrowth: 200,
  play: (stage) => newcomers(stage, 8, 100_000),
};
