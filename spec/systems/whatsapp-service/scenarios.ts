import { FRAGILE_TEXT } from "kata/harness";
import type { Scenarios, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/whatsapp-service/stub.ts";
import type { Chatters } from "./chatters.ts";
import { DELIVERY_MS } from "./history.ts";
import { COMMON_TEXT } from "./label.ts";

type Stage = Scene<Service, Chatters>;
type Step = (scene: Stage & { readonly via: number }) => void;
type Family<Name extends string> = Scenarios<Service, Chatters, Name>;

function step(action: (users: Chatters, via: number) => void): Step {
  return ({ users, via }) => users.whenChatsExist(() => action(users, via));
}

const anaSends = step((users, via) => users.write("lunch", "ana", { via }));
const benSends = step((users, via) => users.write("lunch", "ben", { via }));
const cySends = step((users, via) => users.write("Lunch", "cy", { via }));
const anaSendsOddTexts = step((users, via) => {
  // Messages are told apart by their texts, so each is sent only once.
  if (users.sends.some(({ args }) => args.text === "")) return;
  users.send({ requestId: "empty", chat: "lunch", from: "ana", text: "" }, via);
  users.send({ requestId: "fragile", chat: "lunch", from: "ana", text: FRAGILE_TEXT }, via);
});
const anaAgrees = step((users, via) => {
  const requestId = `r${users.sends.length + 1}`;
  users.send({ requestId, chat: "lunch", from: "ana", text: COMMON_TEXT }, via);
});
const benLeaves: Step = ({ world, users }) =>
  users.whenChatsExist(() => {
    world.announce("ben's phone goes offline");
    users.phones[1]?.goOffline();
  });
/** As many chats as rule 1 allows, with the longest texts. That is costly, so it comes only at the start. */
const danJoins100: Step = ({ world, users }) => {
  if (users.sends.length > 0 || world.requestsTo("createChat").length > 2) return;
  const chats = Array.from({ length: 100 }, (_, at) => `c${at}`);
  for (const [at, chat] of chats.entries()) {
    const create = (): void => users.createChat({ chat, members: ["dan", `friend${at}`] });
    if (at === 0) create();
    else world.after(10 * at, create);
  }
  world.after(1_000, () =>
    users.whenChatsExist(() => {
      users.addPhone("dan", 0);
      for (const chat of chats) users.write(chat, "dan", { length: 500 });
    }),
  );
};
const benReturns = step(({ phones }, via) => phones[1]?.goOnline(via));
const newPhone = step((users, via) => users.addPhone("ben", via, { isNew: true }));
const repeat = step((users, via) => users.sends[0] && users.send(users.sends[0].args, via));
const silenceBus = step((users) => users.silenceBus());
const emptyCache: Step = ({ world }) => world.emptyCache();
const crash: Step = ({ world, via }) => world.crash(via);

/** Ana is on the first instance, and Ben on the second if there is one. */
function twoPeople({ users }: Stage): void {
  users.createChat({ chat: "lunch", members: ["ana", "ben"] });
  users.whenChatsExist(() => ["ana", "ben"].forEach((user, via) => users.addPhone(user, via)));
}

/** The names of the two chats differ only in case. */
function threePeople(stage: Stage): void {
  twoPeople(stage);
  stage.users.createChat({ chat: "Lunch", members: ["ben", "cy"] });
  stage.users.whenChatsExist(() => stage.users.addPhone("cy", 0));
}

function everybodyReturns({ users }: Stage): void {
  users.whenChatsExist(() => users.phones.forEach((phone) => phone.goOnline(1)));
  users.finishWhenDelivered();
}

const TWO_SERVERS = {
  opening: twoPeople,
  maxSteps: 3,
  // Long enough for faults to hit whatever looks again after an outage.
  settleMs: 3_500,
  quietMs: DELIVERY_MS + 1_000,
  ending: everybodyReturns,
  endingMs: DELIVERY_MS + 2_000,
};
const ONE_SERVER = {
  ...TWO_SERVERS,
  opening: threePeople,
  instances: 1,
  faults: false,
  maxSteps: 8,
} as const;

export const conversation: Family<
  "anaSends" | "benSends" | "cySends" | "anaSendsOddTexts" | "anaAgrees" | "danJoins100"
> = {
  ...ONE_SERVER,
  steps: { anaSends, benSends, cySends, anaSendsOddTexts, anaAgrees, danJoins100 },
  stories: [
    ["anaSends", 100, "cySends", 100, "benSends"],
    ["anaSends", "benSends", "anaSends"],
    ["anaSendsOddTexts", 100, "benSends"],
    ["danJoins100"],
    // The same text under a new request ID is a new message.
    ["anaAgrees", "anaAgrees", 100, "anaAgrees"],
  ],
};

export const comingAndGoing: Family<
  "anaSends" | "cySends" | "benLeaves" | "benReturns" | "newPhone" | "emptyCache"
> = {
  ...ONE_SERVER,
  steps: { anaSends, cySends, benLeaves, benReturns, newPhone, emptyCache },
  stories: [
    ["benLeaves", 100, "anaSends", "cySends", 5_000, "emptyCache", "benReturns"],
    // The message is on its way when the socket closes.
    ["anaSends", 15, "benLeaves", 5_000, "benReturns"],
    ["anaSends", 100, "newPhone", 100, "anaSends", 100, "benLeaves", 100, "anaSends"],
    // Position 10 sorts before position 2, unless it is padded.
    ["benLeaves", ...Array.from({ length: 11 }, () => ["anaSends", 100] as const).flat()],
    // A new phone connects while another catches up from a later cursor.
    ...[0, 1, 2, 4].map(
      (gapMs) => ["anaSends", 5_000, "benLeaves", 100, "benReturns", gapMs, "newPhone"] as const,
    ),
  ],
};

export const retriedSends: Family<"anaSends" | "benSends" | "repeat" | "emptyCache"> = {
  ...TWO_SERVERS,
  steps: { anaSends, benSends, repeat, emptyCache },
  maxSteps: 2,
  maxFaults: 100,
  history: { steps: ["anaSends"] },
  stories: [
    ["anaSends"],
    ["anaSends", "repeat@2", 100, "benSends@2", 1_500, "emptyCache", "repeat@2"],
  ],
};

export const racingMessages: Family<
  "anaSends" | "benSends" | "benLeaves" | "benReturns" | "newPhone" | "crash"
> = {
  ...TWO_SERVERS,
  steps: { anaSends, benSends, benLeaves, benReturns, newPhone, crash },
  history: { steps: ["anaSends"] },
  stories: [
    // With a late answer, the second message overtakes the first, or falls inside the catching up.
    ["anaSends", "benSends@2"],
    ["benLeaves", "anaSends", 100, "benReturns@2", 100, "anaSends"],
    // A new instance has never listened to this chat.
    ["anaSends", 100, "benLeaves", "crash@2", 1_500, "benReturns@2", 100, "anaSends"],
  ],
};

export const silentBus: Family<"anaSends" | "benSends" | "silenceBus" | "crash" | "emptyCache"> = {
  ...TWO_SERVERS,
  steps: { anaSends, benSends, silenceBus, crash, emptyCache },
  history: { steps: [] },
  maxSteps: 2,
  stories: [
    ["silenceBus", "anaSends"],
    // Whoever meant to say it again is gone.
    ["silenceBus", "anaSends", 100, "crash", "emptyCache"],
  ],
};
