import { awkward, FRAGILE_URL } from "kata/harness";
import type { Scenarios, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/url-shortener-service/stub.ts";
import type { Visitors } from "./visitors.ts";

type Step = Scene<Service, Visitors> & { readonly via: number };
type Family<Name extends string> = Scenarios<Service, Visitors, Name>;

/** `hash32` gives the first two the same value with seed 0, and the others with seed 1. */
const COLLIDING_IDS = ["qr6n", "q11rm", "qzwc", "q1690"];

const shorten = ({ users, via }: Step): void => users.create({ tracked: true }, via);
const alias = ({ users, via }: Step): void => users.create({ alias: "sale", tracked: true }, via);
const emptyCache = ({ world }: Step): void => world.emptyCache();

/** The other steps are about the first link. */
function resolve({ world, users, via }: Step): void {
  world.request("resolve", { code: users.codeOf(0) }, { via });
}

function remove({ world, users, via }: Step): void {
  world.request("remove", { code: users.codeOf(0) }, { via });
}

function repeat({ users, via }: Step): void {
  const [first] = users.creates;
  if (first !== undefined) users.send(first.args, via);
}

function resolveAll({ world, users }: Scene<Service, Visitors>): void {
  const codes = new Set([users.codeOf(0), ...users.creates.map((_, index) => users.codeOf(index))]);
  for (const code of codes) for (const via of [0, 1]) world.request("resolve", { code }, { via });
}

const CHECKED_AT_THE_END = { settleMs: 4_500, ending: resolveAll };
const ONE_SERVER = { ...CHECKED_AT_THE_END, instances: 1, faults: false, maxSteps: 8 } as const;

export const linkLives: Family<"shorten" | "alias" | "resolve" | "remove" | "emptyCache"> = {
  ...ONE_SERVER,
  steps: { shorten, alias, resolve, remove, emptyCache },
  stories: [
    ["resolve", 100, "remove", 100, "alias", 100, "resolve"],
    ["shorten", 100, "resolve", 100, "remove", 3_100, "resolve"],
  ],
};

export const rivals: Family<
  | "shorten"
  | "alias"
  | "aliasLikeACode"
  | "aliasOfFirst"
  | "sameHash"
  | "sameUrl"
  | "remove"
  | "longIds"
> = {
  ...ONE_SERVER,
  steps: {
    shorten,
    alias,
    remove,
    // What a counter would hand out first.
    aliasLikeACode: ({ users }) => ["0", "1"].forEach((it) => users.create({ alias: it })),
    aliasOfFirst: ({ users }) => users.create({ alias: users.codeOf(0) }),
    sameUrl: ({ users }) =>
      users.send({ requestId: `r${users.creates.length + 1}`, url: FRAGILE_URL }),
    longIds: ({ users }) => {
      for (const requestId of awkward.longKeys(70))
        users.send({ requestId, url: "https://a.test/long", alias: "long" });
    },
    sameHash: ({ users }) => {
      for (const requestId of COLLIDING_IDS)
        users.send({ requestId, url: `https://a.test/${requestId}` });
    },
  },
  stories: [
    ["alias", "alias"],
    ["alias", 100, "remove", 100, "alias"],
    ["aliasLikeACode", 100, "shorten", "shorten"],
    ["shorten", 100, "aliasOfFirst"],
    ["sameHash"],
    ["longIds"],
    ["sameUrl", "sameUrl", 100, "sameUrl", 100, "remove", 100, "sameUrl"],
  ],
};

export const retriedCreates: Family<"shorten" | "alias" | "repeat" | "remove"> = {
  ...CHECKED_AT_THE_END,
  steps: { shorten, alias, repeat, remove },
  maxSteps: 4,
  stories: [
    ["alias", "alias@2"],
    ["shorten", "repeat@2", 100, "shorten@2"],
    ["alias", 1_500, "remove", 100, "repeat@2"],
    ["shorten", 1_500, "remove", 100, "repeat@2"],
  ],
};

export const racingReads: Family<"alias" | "resolve" | "remove" | "emptyCache"> = {
  ...CHECKED_AT_THE_END,
  steps: { alias, resolve, remove, emptyCache },
  stories: [
    // With a late answer, a write falls inside the first read.
    ["resolve", 100, "alias@2", 100, "resolve"],
    ["alias", 1_000, "emptyCache", "resolve", 100, "remove@2"],
    ["alias", 100, "resolve@2", 1_000, "remove", 3_100, "resolve@2"],
  ],
};

export const clickedLink: Family<
  "resolve" | "crash" | "remove" | "aliasInCapitals" | "emptyCache"
> = {
  opening: ({ users }) => users.create({ alias: "sale", tracked: true }),
  steps: {
    resolve,
    emptyCache,
    remove,
    aliasInCapitals: ({ users, via }) => users.create({ alias: "SALE", tracked: true }, via),
    crash: ({ world, via }) => world.crash(via),
  },
  stories: [
    ["resolve", "resolve@2", 1_500, "resolve", 100, "emptyCache"],
    ["resolve", 3_100, "crash", 1_000, "resolve"],
    ["aliasInCapitals", "resolve", 100, "remove", 3_100, "resolve"],
    // With a late answer, a later click falls inside the saving of the first.
    ["resolve", 200, "resolve", 1_000, "resolve"],
    ["resolve", 130_000, "resolve"],
  ],
  history: { steps: ["resolve"] },
  outages: ["db"],
  settleMs: 6_500,
  ending({ world, users }) {
    for (const code of new Set(users.creates.map((_, index) => users.codeOf(index))))
      world.request("clicks", { code });
  },
};
