import type { Act, Data, OwnLimit, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/ticket-service/stub.ts";
import type { Fans } from "./fans.ts";
import { seconds } from "./history.ts";
import { placesOf } from "./judge-line.ts";

type Stage = Scene<Service, Fans>;

const SMALL_EVENTS = 640;
const SMALL_SEATS = 20;
const BIG_SEATS = 300;
/** Its first 40 seats are sold. */
const POPULAR = "musical";
const SOLD_SEATS = 40;
/** These two have a waiting room. */
const HOT = "final";
const QUIET = "recital";
const THINKING_MS = 500;
/** Leaves a `join` the time to wait for other fans. */
export const WITH_LINE = { maxP99Ms: 1_500 };

export const events: Data<Service, Fans> = {
  forMs: 32_000,
  load({ world, users }) {
    for (let index = 0; index < SMALL_EVENTS; index += 1)
      world.after(10 * index, () =>
        users.createEvent({ eventId: `show${index}`, seatCount: SMALL_SEATS }),
      );
    users.createEvent({ eventId: POPULAR, seatCount: BIG_SEATS });
    for (const eventId of [HOT, QUIET])
      users.createEvent({ eventId, seatCount: BIG_SEATS, admitsPerSecond: 1 });
    let seat = 0;
    world.arrivals(SOLD_SEATS / 15, [1_000, 16_000], () => {
      const wish = { eventId: POPULAR, fanId: users.newId("fan"), seats: [seat++ % SOLD_SEATS] };
      users.hold(wish, { next: (key) => users.finish("buy", key) });
    });
  },
};

/** Holds the n-th pair of seats. Of five fans, three then buy, one releases and one walks away. */
export function order(
  { world, users }: Stage,
  eventId: string,
  pair: number,
  fanId = users.newId("fan"),
): void {
  const method = (["buy", "buy", "buy", "release", undefined] as const)[world.random.below(5)];
  users.hold(
    { eventId, fanId, seats: [2 * pair, 2 * pair + 1] },
    {
      next: (key) => method && world.after(THINKING_MS, () => users.finish(method, key)),
    },
  );
}

function smallSales(stage: Stage, perSecond: number, endMs: number): void {
  const { world, users } = stage;
  let count = 0;
  world.arrivals(perSecond, [0, endMs], () => {
    const eventId = `show${count++ % SMALL_EVENTS}`;
    users.look(eventId);
    order(stage, eventId, world.random.below(SMALL_SEATS / 2));
  });
}

/** Fans join a line, and order when their turn comes. Those with a long wait also do `meanwhile`. */
function lineUp(
  stage: Stage,
  eventId: string,
  perSecond: number,
  period: [number, number],
  meanwhile?: (fanId: string) => void,
): void {
  const { world, users } = stage;
  let count = 0;
  world.arrivals(perSecond, period, () => {
    const fanId = users.newId("fan");
    users.join(eventId, fanId, {
      next(waitMs) {
        world.after(waitMs + 10, () => order(stage, eventId, count++ % (BIG_SEATS / 2), fanId));
        if (waitMs > 2_000) meanwhile?.(fanId);
      },
    });
  });
}

function longestWait(limitSeconds: number): OwnLimit<Service, Fans> {
  const worstOf = ({ users }: Stage) =>
    users
      .histories()
      .flatMap((history) =>
        placesOf(history).map(({ join, askedMs, turnMs }, ahead) => ({
          ...history.event,
          ...join.args,
          ahead,
          waitMs: turnMs - askedMs,
        })),
      )
      .toSorted((a, b) => b.waitMs - a.waitMs)[0];
  return {
    label: "longest wait",
    unit: "s",
    limit: limitSeconds,
    measure: (stage) => (worstOf(stage)?.waitMs ?? Infinity) / 1_000,
    explain(stage) {
      const worst = worstOf(stage);
      if (worst === undefined) return ["no fan was given a turn"];
      const { fanId, eventId, ahead, waitMs, admitsPerSecond = 1 } = worst;
      return [
        `${fanId} joined the line of ${eventId}, and got a turn ${seconds(waitMs)} away`,
        `the ${ahead} fans ahead need only ${seconds((1_000 * ahead) / admitsPerSecond)}, so the other turns went to nobody`,
      ];
    },
  };
}

export const polledMap: Act<Service, Fans> = {
  story:
    "Fans load the map of one event 600 times a second, while it takes an order a second. It has 300 seats.",
  endMs: 5_000,
  dial: { what: "maps a second", amount: 600 },
  play(stage) {
    const { world, users, amount } = stage;
    let pair = SOLD_SEATS / 2;
    world.arrivals(amount, [0, 5_000], () => users.look(POPULAR));
    world.arrivals(1, [0, 5_000], () => order(stage, POPULAR, pair++));
  },
};

export const coldMap: Act<Service, Fans> = {
  story:
    "A map that nobody was watching is loaded 1,000 times a second for 2 s, while the cache is down and the table answers 150 ms slower.",
  endMs: 3_000,
  maxP99Ms: 1_500,
  dial: { what: "maps a second", amount: 1_000 },
  play({ world, users, amount }) {
    world.after(1_000, () => {
      world.emptyCache(2_000);
      world.slowDb(150, 2_000);
    });
    world.arrivals(amount, [1_000, 3_000], () => users.look(POPULAR));
  },
};

export const manyEvents: Act<Service, Fans> = {
  story:
    "20 fans a second each load the map of a different event with 20 seats, and place an order. Then the same at 8 times the size.",
  endMs: 4_000,
  secondSize: 8,
  maxP99Ms: 1_000,
  maxBytesPerRequest: 4_000,
  dial: { what: "orders a second", amount: 20 },
  play: (stage) => smallSales(stage, stage.amount, 4_000),
};

export const onSale: Act<Service, Fans> = {
  story:
    "There are 2 instances. For 4 s, 150 fans a second join the line of an event with 300 seats that admits one a second. While they wait, each joins twice more, loads the map and tries to hold seats. Other events take 6 orders a second.",
  endMs: 5_000,
  settleMs: 1_000,
  // Few instances leave room for designs that write the line more often than ours.
  model: { instances: 2 },
  ...WITH_LINE,
  dial: { what: "new fans a second", amount: 150 },
  limits: [longestWait(900)],
  play(stage) {
    const { world, users, amount } = stage;
    smallSales(stage, 5, 5_000);
    lineUp(stage, QUIET, 1, [0, 5_000]);
    world.after(1_000, () => world.announce("the sale opens"));
    lineUp(stage, HOT, amount, [1_000, 5_000], (fanId) => {
      const soon = (action: () => void): void => world.after(world.random.below(500), action);
      soon(() => users.join(HOT, fanId));
      soon(() => users.join(HOT, fanId));
      soon(() => users.look(HOT));
      soon(() => order(stage, HOT, 0, fanId));
    });
  },
};

export const restarts: Act<Service, Fans> = {
  story:
    "For 15 s, 5 fans a second join a line that admits one a second, and the event's map is loaded 20 times a second. The cache is emptied, the instances crash one after the other, and some messages come twice.",
  endMs: 15_000,
  maxP99Ms: 4_000,
  model: { duplicateShare: 0.3 },
  play(stage) {
    const { world, users } = stage;
    lineUp(stage, HOT, 5, [0, 15_000], (fanId) => world.after(5_000, () => users.join(HOT, fanId)));
    world.arrivals(20, [0, 15_000], () => users.look(HOT));
    world.after(4_000, () => world.emptyCache());
    for (const slot of [0, 1, 2, 3]) world.after(3_000 + 2_000 * slot, () => world.crash(slot));
  },
};

export const longUptime: Act<Service, Fans> = {
  story:
    "One instance runs for 80 s. Ten times a second, an event with 3 seats and a waiting room is created. A new fan joins its line, loads its map, buys one hold, releases another and abandons a third. Two more holds are refused: one for the sold seat, and one by a fan who has not joined.",
  endMs: 80_000,
  model: { instances: 1 },
  ...WITH_LINE,
  maxMemoryGrowth: 150,
  limits: [longestWait(3)],
  play({ world, users }) {
    const shop = (eventId: string, fanId: string): void => {
      for (const [seat, method] of (["buy", "release", undefined] as const).entries()) {
        const wish = { eventId, fanId, seats: [seat] };
        world.after(seat * THINKING_MS, () =>
          users.hold(wish, { next: (key) => method && users.finish(method, key) }),
        );
      }
      world.after(3 * THINKING_MS, () => {
        users.hold({ eventId, fanId, seats: [0] });
        users.hold({ eventId, fanId: users.newId("fan"), seats: [1] });
      });
    };
    world.arrivals(10, [0, 80_000], () => {
      const [eventId, fanId] = [users.newId("club"), users.newId("fan")];
      users.createEvent({ eventId, seatCount: 3, admitsPerSecond: 100 }, () => {
        users.look(eventId);
        users.join(eventId, fanId, {
          next: (waitMs) => world.after(waitMs + 10, () => shop(eventId, fanId)),
        });
      });
    });
  },
};

export const manyLines: Act<Service, Fans> = {
  story:
    "Two events each admit 30 fans a second. For 3 s, each gets 50 new fans a second, who only join. Then the same at 8 times the size, with 16 such events. A fan's requests go to one of 2 instances that serve their event.",
  endMs: 3_500,
  secondSize: 8,
  ...WITH_LINE,
  dial: { what: "new fans a second", amount: 100 },
  limits: [longestWait(6)],
  play({ world, users, amount }) {
    const lines = Math.ceil(amount / 50);
    for (let line = 0; line < lines; line += 1) {
      const eventId = `tour${line}`;
      users.createEvent({ eventId, seatCount: SMALL_SEATS, admitsPerSecond: 30 });
      world.arrivals(amount / lines, [500, 3_500], () =>
        users.join(eventId, users.newId("fan"), { via: 2 * line + world.random.below(2) }),
      );
    }
  },
};
