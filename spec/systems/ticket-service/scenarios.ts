import type { Scenarios, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/ticket-service/stub.ts";
import type { Fans } from "./fans.ts";

type Stage = Scene<Service, Fans>;
type Step = Stage & { readonly via: number };
type Family<Name extends string> = Scenarios<Service, Fans, Name>;

/** The event that most steps are about. */
const GIG = "gig";
/** Seat 0 of this event and seat 10 of the first collide in a key without a separator. */
const OTHER = "gig1";
const LAST_SEAT = 11;

function holdOf(fanId: string, seats: number[], eventId = GIG): (step: Step) => void {
  return ({ users, via }) => users.hold({ eventId, fanId, seats }, { via });
}

const SHOPPING = {
  hold: holdOf("ann", [0, 10]),
  rival: holdOf("bob", [2, 10, 3]),
  neighbor: holdOf("cy", [2]),
  buyFirst: ({ users, via }: Step) => users.finish("buy", users.granted[0], via),
  buyLast: ({ users, via }: Step) => users.finish("buy", users.granted.at(-1), via),
  releaseFirst: ({ users, via }: Step) => users.finish("release", users.granted[0], via),
  look: ({ users, via }: Step) => users.look(GIG, via),
};
type Shopping = keyof typeof SHOPPING;

const ONE_EVENT = {
  opening: ({ users }: Stage) => users.createEvent({ eventId: GIG, seatCount: LAST_SEAT + 1 }),
  pausesMs: [0, 0, 10, 100, 500, 3_100, 10_100],
  settleMs: 4_500,
  quietMs: 14_000,
  ending({ users }: Stage): void {
    for (const via of [0, 1]) users.look(GIG, via);
    for (const seat of [0, 2, 10]) users.hold({ eventId: GIG, fanId: "zoe", seats: [seat] });
  },
};
const ONE_SERVER = { ...ONE_EVENT, instances: 1, faults: false, maxSteps: 8 } as const;

/** Sells or holds every seat of the largest event, eight at a time, and then looks at its map. */
function fullHouse({ world, users }: Step): void {
  const eventId = users.newId("arena").padEnd(40, "x");
  const takeFrom = (first: number): void => {
    if (first === 1_000) return world.after(3_100, () => users.look(eventId));
    const seats = Array.from({ length: 8 }, (_, at) => first + at);
    users.hold(
      { eventId, fanId: users.newId("fan"), seats },
      {
        next(key) {
          if (first % 3 === 0) users.finish("buy", key);
          takeFrom(first + 8);
        },
      },
    );
  };
  // Once in a scenario is enough.
  if (world.requestsTo("createEvent").length === 1)
    users.createEvent({ eventId, seatCount: 1_000 }, () => takeFrom(0));
}

export const holdLives: Family<Shopping | "unknownHold" | "otherEvent"> = {
  ...ONE_SERVER,
  opening(stage) {
    ONE_EVENT.opening(stage);
    stage.users.createEvent({ eventId: OTHER, seatCount: 1 });
  },
  steps: {
    ...SHOPPING,
    otherEvent: holdOf("ann", [0], OTHER),
    unknownHold({ users }) {
      for (const method of ["release", "buy"] as const)
        users.finish(method, { eventId: GIG, holdId: "unknown" });
    },
  },
  stories: [
    ["look", "hold", 100, "otherEvent", "unknownHold", 3_100, "look", "buyFirst", 11_000, "rival"],
    ["hold", 100, "rival", 100, "neighbor", "hold"],
    ["hold", 9_900, "rival", 200, "rival", 100, "buyFirst"],
    ["hold", 9_900, "buyFirst"],
    ["hold", 10_100, "buyFirst"],
    ["hold", 3_100, "look", 10_100, "look"],
    ["hold", 100, "look", 100, "releaseFirst", 100, "buyFirst", "rival"],
    ["hold", 100, "buyFirst", 100, "releaseFirst"],
    ["hold", 10_100, "hold", 100, "releaseFirst", "buyFirst"],
    ["hold", 100, "releaseFirst", 8_000, "rival"],
  ],
};

export const races: Family<Shopping | "rush" | "fullHouse"> = {
  ...ONE_SERVER,
  steps: {
    ...SHOPPING,
    fullHouse,
    rush(step) {
      for (let seat = 0; seat <= LAST_SEAT; seat += 1) holdOf(`fan${seat}`, [seat])(step);
    },
  },
  maxSteps: 4,
  stories: [
    ["hold", "rival", "neighbor"],
    ["hold", 10_100, "rival", "hold"],
    ["hold", 100, "buyFirst", "releaseFirst", 100, "rival"],
    ["hold", 100, "releaseFirst", "buyFirst", 100, "rival"],
    ["rush"],
    ["fullHouse", 10_000, "look"],
  ],
};

export const retries: Family<Shopping | "holdAgain" | "changeOfMind"> = {
  ...ONE_EVENT,
  steps: {
    ...SHOPPING,
    holdAgain({ world, via }) {
      const [first] = world.requestsTo("hold");
      if (first !== undefined) world.request("hold", first.args, { via });
    },
    changeOfMind: ({ users, via }) =>
      users.hold(
        { eventId: GIG, fanId: "ann", seats: [LAST_SEAT] },
        { via, next: (key) => users.finish("release", key, via) },
      ),
  },
  maxSteps: 4,
  history: { steps: ["changeOfMind"] },
  outages: ["db"],
  stories: [
    ["hold", "holdAgain@2", 500, "buyFirst", "buyFirst@2", 500, "rival@2"],
    ["look@2", "hold", 500, "releaseFirst@2", 500, "holdAgain", 100, "rival"],
  ],
};

/** Ann pays just before her hold expires, and `meanwhile` happens just after it. */
function lastMoment(meanwhile: (step: Step) => void): (step: Step) => void {
  return (step) => {
    const { world, users, via } = step;
    users.hold(
      { eventId: GIG, fanId: "ann", seats: [0, 10] },
      {
        via,
        next(key) {
          world.after(Math.max(0, key.leftMs - 100), () => users.finish("buy", key, via));
          world.after(Math.max(0, key.leftMs + 50), () => meanwhile({ ...step, via: 1 - via }));
        },
      },
    );
  };
}

export const closeCalls: Family<Shopping | "payLateWithRival" | "payLateTwice"> = {
  ...ONE_EVENT,
  steps: {
    ...SHOPPING,
    payLateWithRival: lastMoment(SHOPPING.rival),
    payLateTwice: lastMoment(SHOPPING.buyLast),
  },
  maxSteps: 3,
  history: { steps: [] },
  stories: [
    // With a late answer, the second request of each pair falls inside the first.
    ["hold", 100, "rival@2", 11_000, "look"],
    ["payLateWithRival", 11_000, "buyLast"],
    ["payLateTwice", 11_000, "look"],
    ["hold", 9_900, "releaseFirst", 200, "rival@2"],
    ["hold", 500, "buyFirst", 100, "releaseFirst@2", 100, "rival@2"],
  ],
};

const newcomer = ({ users, via }: Step): void => users.join(GIG, users.newId("fan"), { via });

export const line: Family<"join" | "joinOther" | "newcomer" | "crowd" | "hold" | "stranger"> = {
  opening({ users }) {
    for (const eventId of [GIG, OTHER])
      users.createEvent({ eventId, seatCount: 2, admitsPerSecond: 1 });
  },
  steps: {
    newcomer,
    crowd: (step) => [step, step, step].forEach(newcomer),
    join: ({ users, via }) => users.join(GIG, "ann", { via }),
    joinOther: ({ users, via }) => users.join(OTHER, "ann", { via }),
    hold: holdOf("ann", [0]),
    stranger: holdOf("bob", [0]),
  },
  maxSteps: 3,
  maxFaults: 60,
  history: { steps: ["newcomer"] },
  stories: [
    ["crowd", "crowd@2", 2_000, "join", 1_000, "hold@2", "newcomer@2"],
    ["newcomer@2", 1_000, "crowd", "crowd", 2_000, "newcomer@2"],
    ["joinOther", 1_000, "hold", 100, "join", "join@2", 2_000, "hold", 100, "stranger"],
  ],
  settleMs: 5_000,
  quietMs: 30_000,
  ending({ users }) {
    users.join(GIG, "ann");
    users.hold({ eventId: GIG, fanId: "ann", seats: [1] });
  },
};
