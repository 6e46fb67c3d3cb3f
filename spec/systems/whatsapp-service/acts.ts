import { readGrowth, type Act, type Data, type OwnLimit, type Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/whatsapp-service/stub.ts";
import type { Chatters } from "./chatters.ts";
import { DELIVERY_MS } from "./history.ts";

const USERS = 700;
/** The first users are in the group. The others chat only among themselves. */
const GROUP = 300;
const GROUP_HISTORY = 80;
/** More than one range can return. It is in the last user's chat. */
const LONG_HISTORY = 250;
const OLD_TEXT_LENGTH = 500;
const TEXT_LENGTH = 40;
const UNTIL_DELIVERED = { settleMs: DELIVERY_MS + 1_000 };

type Stage = Scene<Service, Chatters>;

/** Messages a second, until `endMs`. */
interface Traffic {
  readonly endMs: number;
  readonly direct: number;
  readonly toGroup?: number;
  /** The users before this one stay offline. */
  readonly firstUser?: number;
}

/** Seven places on, in a ring of those inside or outside the group, and so on another instance. */
function partnerOf(index: number): number {
  return index < GROUP ? (index + 7) % GROUP : GROUP + ((index - GROUP + 7) % (USERS - GROUP));
}

/** As long as a real ID, so that telling every instance only the name is not free. */
function chatOf(index: number): string {
  return `c${index}`.padEnd(20, "x");
}

export const chats: Data<Service, Chatters> = {
  forMs: 11_000,
  load({ world, users }) {
    users.createChat({
      chat: "group",
      members: Array.from({ length: GROUP }, (_, at) => `u${at}`),
    });
    for (let index = 0; index < USERS; index += 1) {
      users.createChat({ chat: chatOf(index), members: [`u${index}`, `u${partnerOf(index)}`] });
    }
    users.whenChatsExist(() => {
      const last = USERS - 1;
      world.arrivals(GROUP_HISTORY / 5, [0, 5_000], () =>
        users.write("group", "u0", { length: OLD_TEXT_LENGTH }),
      );
      world.arrivals(LONG_HISTORY / 5, [0, 5_000], () => users.write(chatOf(last), `u${last}`));
    });
  },
};

/** Phones connect during the warm-up, and messages start after it. */
function traffic(
  { world, users }: Stage,
  { endMs, direct, toGroup = 0, firstUser = 0 }: Traffic,
): void {
  const { random } = world;
  const options = { length: TEXT_LENGTH };
  for (let index = firstUser; index < USERS; index += 1) {
    world.after(500 * random.next(), () => users.addPhone(`u${index}`, index));
  }
  world.arrivals(direct, [1_000, endMs], () => {
    const index = firstUser + random.below(USERS - firstUser);
    users.write(chatOf(index), `u${random.below(2) === 0 ? index : partnerOf(index)}`, options);
  });
  world.arrivals(toGroup, [1_000, endMs], () =>
    users.write("group", `u${random.below(GROUP)}`, options),
  );
  world.after(endMs, () => users.finishWhenDelivered());
}

function deliveryWithin(limit: number): OwnLimit<Service, Chatters>[] {
  return [
    {
      label: "p99 delivery",
      unit: "ms",
      limit,
      measure: ({ users }) => users.deliveryP99Ms(),
      explain: ({ users }) => users.followSlowest(),
    },
  ];
}

export const busy: Act<Service, Chatters> = {
  story:
    "A busy evening: all 700 phones are online, and the chats of two get 50 messages a second.",
  endMs: 6_000,
  ...UNTIL_DELIVERED,
  dial: { what: "phones, with their share of the messages", amount: USERS },
  limits: deliveryWithin(1_000),
  play(stage) {
    const phones = Math.ceil(stage.amount);
    traffic(stage, { endMs: 6_000, direct: (50 * phones) / USERS, firstUser: USERS - phones });
  },
};

export const idle: Act<Service, Chatters> = {
  story:
    "At night, all 700 phones stay connected for only 2 messages a second, which bear the whole cost and must arrive at once.",
  endMs: 7_000,
  ...UNTIL_DELIVERED,
  // Polling is either too slow for the first limit or too costly for the second.
  limits: deliveryWithin(200),
  maxDollarsPerMillion: 75,
  play: (stage) => traffic(stage, { endMs: 7_000, direct: 2 }),
};

export const group: Act<Service, Chatters> = {
  story: "The group of 300 gets 5 messages a second, beside 10 in the other chats.",
  endMs: 4_000,
  ...UNTIL_DELIVERED,
  dial: { what: "messages a second to the group", amount: 5 },
  limits: deliveryWithin(1_000),
  play: (stage) => traffic(stage, { endMs: 4_000, direct: 10, toGroup: stage.amount }),
};

export const fleet: Act<Service, Chatters> = {
  story:
    "There are 400 instances instead of 4. Each holds the phone of one user outside the group, and those send 40 messages a second in all.",
  endMs: 6_000,
  ...UNTIL_DELIVERED,
  model: { instances: USERS - GROUP },
  dial: { what: "messages a second", amount: 40 },
  limits: deliveryWithin(1_000),
  maxBytesPerRequest: 750,
  play: (stage) => traffic(stage, { endMs: 6_000, direct: stage.amount, firstUser: GROUP }),
};

export const reconnect: Act<Service, Chatters> = {
  story:
    "At 20 messages a second and 1 to the group, an instance crashes, and its 175 phones connect again within a second. A new phone needs 250 old messages.",
  endMs: 5_000,
  ...UNTIL_DELIVERED,
  maxP99Ms: 2_000,
  limits: deliveryWithin(5_000),
  play(stage) {
    const { world, users } = stage;
    traffic(stage, { endMs: 5_000, direct: 20, toGroup: 1 });
    world.after(1_500, () => world.crash(0));
    world.after(1_500, () => users.addPhone(`u${USERS - 1}`, 1, { isNew: true }));
  },
};

export const busDies: Act<Service, Chatters> = {
  story: "At 20 messages a second and 1 to the group, the bus loses everything for 2 s.",
  endMs: 6_000,
  ...UNTIL_DELIVERED,
  maxP99Ms: 1_000,
  limits: deliveryWithin(DELIVERY_MS),
  play(stage) {
    traffic(stage, { endMs: 6_000, direct: 20, toGroup: 1 });
    stage.world.after(1_500, () => stage.users.silenceBus());
  },
};

export const moreMachines: Act<Service, Chatters> = {
  story:
    "43 phones are online, and their chats of two get 20 messages a second. Then the same at 16 times the size.",
  endMs: 4_000,
  ...UNTIL_DELIVERED,
  secondSize: 16,
  limits: deliveryWithin(1_000),
  maxBytesPerRequest: 1_100,
  play: (stage) =>
    traffic(stage, {
      endMs: 4_000,
      direct: 20 * stage.amount,
      firstUser: USERS - 43 * stage.amount,
    }),
};

export const longUptime: Act<Service, Chatters> = {
  story:
    "One instance runs for 160 s. Five times a second, a new user starts a chat, loses a socket during connect, connects again, writes and leaves for good. One phone stays, and its chat gets as many messages. The other member of that chat has four phones, which each reconnect once a second.",
  endMs: 160_000,
  model: { instances: 1 },
  maxMemoryGrowth: 200,
  limits: [readGrowth()],
  play({ world, users }) {
    users.addPhone(`u${GROUP}`, 0);
    for (const startMs of [0, 250, 500, 750]) {
      const phone = users.addPhone(`u${partnerOf(GROUP)}`, 0);
      const reconnectSoon = (): void => {
        phone.goOffline();
        world.after(300, () => phone.goOnline(0));
        world.after(1_000, reconnectSoon);
      };
      world.after(1_000 + startMs, reconnectSoon);
    }
    let guests = 0;
    world.arrivals(5, [0, 160_000], () => {
      const guest = `guest${guests++}`;
      users.write(chatOf(GROUP), `u${GROUP}`);
      users.createChat({ chat: `with${guest}`, members: [guest, `hostOf${guest}`] });
      users.whenChatsExist(() => {
        const phone = users.addPhone(guest, 0);
        world.after(1, () => phone.goOffline());
        world.after(100, () => phone.goOnline(0));
        world.after(200, () => users.write(`with${guest}`, guest));
        world.after(1_500, () => phone.goOffline());
      });
    });
  },
};
