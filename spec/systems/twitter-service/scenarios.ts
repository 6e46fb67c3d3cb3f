import { FRAGILE_TEXT } from "kata/harness";
import type { Scenarios, Scene } from "kata/harness/system";
import type { Service } from "../../../katas/systems/twitter-service/stub.ts";
import type { Members } from "./members.ts";

/** More than one `range` returns. */
const CROWD = 250;

type Stage = Scene<Service, Members>;
type Step = Stage & { readonly via: number };
type Family<Name extends string> = Scenarios<Service, Members, Name>;

const annPosts = ({ users, via }: Step): void => users.post("ann", { via, thenReads: true });
const bobPosts = ({ users, via }: Step): void => users.post("bob", { via });
const catPosts = ({ users, via }: Step): void => users.post("cat", { via });
const annReads = ({ users, via }: Step): void => users.read("ann", via);
const annFollowsCat = ({ users, via }: Step): void => users.follow("ann", ["cat"], via);
const emptyCache = ({ world }: Step): void => world.emptyCache();

function repeatFirstPost({ users, via }: Step): void {
  const [first] = users.posts;
  if (first !== undefined) users.send(first.args, { via });
}

/** Far enough apart for each to be newer than the one before. */
function thread(author: string, count: number): (step: Step) => void {
  return ({ world, users }) => {
    for (let at = 0; at < count; at += 1) world.after(60 * at, () => users.post(author));
  };
}

const ANN_FOLLOWS_BOB = {
  opening: ({ users }: Stage): void => users.follow("ann", ["bob"]),
  // Time for a retry, and then the 3 s that a post may take.
  settleMs: 4_000,
  ending({ users }: Stage): void {
    for (const via of [0, 1]) users.read("ann", via);
    users.read("bob");
  },
};
const ONE_SERVER = { ...ANN_FOLLOWS_BOB, instances: 1, faults: false } as const;

export const threeFriends: Family<
  | "annPosts"
  | "bobPosts"
  | "catPosts"
  | "annReads"
  | "annFollowsCat"
  | "annFollowsBoth"
  | "bobPostsTwins"
> = {
  ...ONE_SERVER,
  steps: {
    annPosts,
    bobPosts,
    catPosts,
    annReads,
    annFollowsCat,
    bobPostsTwins({ users }) {
      // Their IDs differ only in case.
      const number = users.posts.length;
      users.send({ requestId: `t${number}`, author: "bob", text: "" }, {});
      users.send({ requestId: `T${number}`, author: "bob", text: ` a:b|"${FRAGILE_TEXT}" ` }, {});
    },
    annFollowsBoth: ({ users }) => users.follow("ann", ["bob", "cat"]),
  },
  maxSteps: 8,
  stories: [
    ["annReads", 100, "annPosts"],
    ["annReads", 100, "bobPosts", 3_100, "annReads"],
    ["annReads", 100, "annFollowsCat", 100, "catPosts", 100, "bobPosts", 3_100, "annReads"],
    ["bobPosts", 100, "annFollowsBoth", 100, "bobPosts"],
    ["bobPostsTwins"],
  ],
};

export const longThreads: Family<"annPosts8" | "bobPosts22" | "catPosts8" | "annReads"> = {
  ...ONE_SERVER,
  opening: ({ users }) => users.follow("ann", ["bob", "cat"]),
  steps: {
    annPosts8: thread("ann", 8),
    bobPosts22: thread("bob", 22),
    catPosts8: thread("cat", 8),
    annReads,
  },
  maxSteps: 4,
  settleMs: 4_500,
  stories: [["bobPosts22"], ["annReads", "bobPosts22", 1_000, "catPosts8", 100, "annPosts8"]],
};

export const retriedPosts: Family<"annPosts" | "bobPosts" | "repeatFirstPost" | "emptyCache"> = {
  ...ANN_FOLLOWS_BOB,
  steps: { annPosts, bobPosts, repeatFirstPost, emptyCache },
  maxSteps: 3,
  maxFaults: 60,
  history: { steps: ["bobPosts"] },
  stories: [
    ["bobPosts", "repeatFirstPost@2"],
    ["bobPosts", 100, "bobPosts@2", 1_500, "emptyCache", "repeatFirstPost@2"],
  ],
};

export const racingReads: Family<
  "annPosts" | "bobPosts" | "catPosts" | "annReads" | "annFollowsCat" | "emptyCache"
> = {
  ...ANN_FOLLOWS_BOB,
  steps: { annPosts, bobPosts, catPosts, annReads, annFollowsCat, emptyCache },
  maxSteps: 3,
  maxFaults: 100,
  history: { steps: [] },
  outages: ["db"],
  stories: [
    // With a late answer, a write falls inside the first read.
    ["annReads", 100, "bobPosts@2"],
    ["annReads", 100, "annFollowsCat@2", 500, "catPosts"],
    ["annReads@2", 100, "annPosts"],
    ["bobPosts", "bobPosts@2", 1_000, "emptyCache"],
  ],
};

export const suddenFame: Family<
  "bobPosts" | "crowdFollowsBob" | "bobPosts12" | "danFollows100" | "annReads"
> = {
  ...ANN_FOLLOWS_BOB,
  faults: false,
  steps: {
    bobPosts,
    annReads,
    bobPosts12: thread("bob", 12),
    danFollows100({ world, users }) {
      // Bob comes last, together with somebody whom Dan follows already.
      const others = Array.from({ length: 99 }, (_, at) => `a${at}`);
      [others.slice(0, 50), others.slice(50), ["a0", "bob"]].forEach((targets, at) =>
        world.after(100 * at, () => users.follow("dan", targets)),
      );
    },
    crowdFollowsBob({ users }) {
      for (let fan = 1; fan <= CROWD; fan += 1) users.follow(`fan${fan}`, ["bob"]);
      // The last in the order of keys.
      users.read("fan99");
    },
  },
  maxSteps: 3,
  stories: [
    ["bobPosts", 1_500, "crowdFollowsBob", 500, "annReads", "bobPosts@2", 3_100, "annReads"],
    ["bobPosts12", 1_500, "crowdFollowsBob", 500, "danFollows100", 1_500, "bobPosts"],
  ],
  ending({ users }) {
    // Cat does not follow Bob.
    for (const user of ["ann", "fan1", "fan99", `fan${CROWD}`, "cat", "dan"]) users.read(user);
  },
};
