import type { Act, Data } from "kata/harness/system";
import type { Service } from "../../../katas/systems/ticket-service/stub.ts";
import { order, WITH_LINE } from "./acts.ts";
import type { Fans } from "./fans.ts";

const EVENT = { eventId: "revue", seatCount: 20 };
const { eventId, seatCount } = EVENT;

export const pastHolds: Data<Service, Fans> = {
  forMs: 282_000,
  load({ world, users }) {
    let count = 0;
    const wish = () => ({ eventId, fanId: users.newId("fan"), seats: [count++ % seatCount] });
    users.createEvent(EVENT);
    world.arrivals(40, [1_000, 16_000], () =>
      users.hold(wish(), { next: (key) => users.finish("release", key) }),
    );
    // Slowly, so that each seat's hold has expired before the next fan asks for that seat.
    world.arrivals(1.6, [17_000, 267_000], () => users.hold(wish()));
  },
};

export const longHistory: Act<Service, Fans> = {
  story:
    "An event with 20 seats has had 600 holds that were released, and 400 that expired. Every 2 s, a fan loads its map and places an order.",
  endMs: 16_000,
  maxBytesPerRequest: 4_000,
  play(stage) {
    let pair = 0;
    stage.world.arrivals(0.5, [0, 16_000], () => {
      stage.users.look(eventId);
      order(stage, eventId, pair++);
    });
  },
};

export const pastFans: Data<Service, Fans> = {
  forMs: 60_000,
  load({ world, users }) {
    users.createEvent({ ...EVENT, admitsPerSecond: 50 });
    world.arrivals(25, [1_000, 41_000], () => users.join(eventId, users.newId("fan")));
  },
};

export const oldLine: Act<Service, Fans> = {
  story: "An event's line has already admitted 1,000 fans. For 16 s, a new fan joins every 2 s.",
  endMs: 16_000,
  ...WITH_LINE,
  maxBytesPerRequest: 4_000,
  play({ world, users }) {
    world.arrivals(0.5, [0, 16_000], () => users.join(eventId, users.newId("fan")));
  },
};
