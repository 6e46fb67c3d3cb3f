import type { OwnDesign } from "../../own-design.ts";
import { requestName, sentences } from "../spoken-words.ts";
import { type WhyQuestion, busySteps, placeName } from "./why-question.ts";

/** One way to keep two writes of a row apart. */
interface Guard {
  readonly name: string;
  readonly effect: string;
  readonly price: string;
  readonly alternative: string;
  readonly isUnsafe?: true;
}

const LOCKING =
  "A lock would make the second request wait instead, but a slow holder then blocks everybody behind it.";
const CONDITION =
  "A condition in the write itself holds no lock between steps, but the loser has to give up or try again.";
const USE_CONDITION =
  "I would put the condition into the write itself, so that the store decides in one step.";

/** By the value of the attribute `guard`. */
const GUARDS: Readonly<Record<string, Guard>> = {
  state: {
    name: "a condition in the write",
    effect:
      "the store checks and writes in one step, so a request whose condition no longer holds changes nothing",
    price: "the loser must be told, or try something else",
    alternative: LOCKING,
  },
  version: {
    name: "a version check",
    effect:
      "a write that names an old version fails, so nobody overwrites a change that they have not seen",
    price: "the loser must read again and retry, which wastes work on a busy row",
    alternative: LOCKING,
  },
  unique: {
    name: "a unique constraint",
    effect: "the store refuses the second row, whichever server sends it",
    price:
      "it works only if both rows meet on one shard, and only for a rule of the form “at most one”",
    alternative: LOCKING,
  },
  lock: {
    name: "a lock",
    effect: "the second request waits, and then sees what the first has written",
    price: "requests for a busy row line up, and locks on several rows can deadlock",
    alternative: CONDITION,
  },
  atomic: {
    name: "a single atomic command",
    effect: "the store runs the read and the write as one, so no other request gets in between",
    price:
      "all that the command touches must be on one shard, and a slow script holds that shard up",
    alternative:
      "A read followed by a version check would keep the logic in my service, but costs a second round trip, and retries on a busy key.",
  },
  owner: {
    name: "a single owner for each row",
    effect: "one machine applies the writes one after another, so there is nothing to race",
    price: "one machine limits a busy row, and after a failover the old owner must be fenced off",
    alternative: CONDITION,
  },
  check: {
    name: "a read and a check before the write",
    effect: "both requests can pass the check before either writes, so both succeed",
    price: "it is simple, but wrong exactly when the row is in demand",
    alternative: USE_CONDITION,
    isUnsafe: true,
  },
  transaction: {
    name: "a transaction at the default isolation level",
    effect: "a plain read takes no lock, so both requests can read the old value and both write",
    price: "it makes the writes atomic, but does not keep two requests apart",
    alternative: USE_CONDITION,
    isUnsafe: true,
  },
};

/** Why this way of keeping two writes apart? */
export function guardQuestions({ blueprint }: OwnDesign): WhyQuestion[] {
  return busySteps(blueprint).flatMap(({ route, hop }) => {
    const guard = GUARDS[hop.attributes.guard ?? ""];
    if (guard === undefined || hop.verb !== "write" || route.task === undefined) return [];
    const { name, effect, price, alternative, isUnsafe } = guard;
    return {
      id: `guard.${hop.name}`,
      boxes: [hop.to.name],
      routes: [route],
      weight: isUnsafe ? "doubtful" : "major",
      skill: "races",
      ask: `When ${requestName(route)} writes \`${hop.name}\` to ${placeName(hop)}, you rely on ${name} to keep two requests apart. Why that way? Play it through for two at once, and name another way.`,
      hint: "Put both requests on one timeline, step by step. What happens to the second?",
      points: [
        `You play it through: ${effect}`,
        isUnsafe
          ? "You replace it with a guard that the store enforces"
          : `You name the price: ${price}`,
        ...(isUnsafe ? [] : ["You compare it with another way"]),
      ],
      worked: sentences(
        `With ${name}, ${effect}.`,
        isUnsafe ? `I have to admit that ${price}.` : `The price is that ${price}.`,
        alternative,
      ),
    };
  });
}
