import type { Blueprint } from "../../calculate/blueprint.ts";
import { techniqueOf } from "../../sheet/drawing/print-phrase.ts";
import type { Challenge } from "../../task/challenge.ts";

/** A technique that one of the user's steps states. */
export interface TechniqueUsed {
  readonly name: string;
  readonly tradeOff: string;
  readonly line: number;
}

/** The attribute that answers the findings of a topic. */
const ATTRIBUTE_OF_TOPIC: Readonly<Record<string, string>> = {
  race: "guard",
  retry: "key",
  ids: "id",
};

/** The techniques that can stand in for a challenge's usual one, and what each costs. */
const TRADE_OFFS: Readonly<Record<string, string>> = {
  "conditional write": "You hold no lock between read and write, but the loser must retry.",
  "optimistic locking": "You hold no lock, but under contention most writers must retry.",
  "pessimistic locking": "Nobody retries, but writers wait for the lock, and can deadlock.",
  "unique constraint": "The database decides, but only among the rows of one shard.",
  "atomic operation": "There is no lock or retry, but all the logic must fit in one command.",
  "single writer": "Writes need no locks, but they stop while their owner fails over.",
  "idempotency key": "Each key must be stored for as long as a retry can arrive.",
  "idempotent write": "No key is stored, but a late retry can overwrite a newer value.",
  "transactional offset commit": "The offset must live in the same store as the result.",
  UUID: "Servers need no coordination, but the IDs are long, and random ones do not sort by time.",
  "Snowflake ID": "IDs sort by time, but each machine needs its own number and a steady clock.",
  "ticket server": "IDs are short, but easy to guess, and the counter must stay available.",
};

/**
 * The technique with which a design meets a challenge, if a step states one.
 * @param line the step that is known to block the challenge's run
 */
export function techniqueUsed(
  { routes }: Blueprint,
  challenge: Challenge,
  line?: number,
): TechniqueUsed | undefined {
  const { requests, covers, techniques } = challenge;

  for (const { request = "", hops } of routes)
    for (const hop of hops) {
      if (line === undefined ? !requests.includes(request) : hop.line !== line) continue;
      const deciding = covers
        .filter(({ data }) => line !== undefined || (data?.includes(hop.name) ?? true))
        .flatMap(({ findings }) => findings.map((it) => ATTRIBUTE_OF_TOPIC[it]));
      for (const [attribute, value] of Object.entries(hop.stated ?? hop.attributes)) {
        const name = techniqueOf(attribute, value) ?? "";
        const alternative = deciding.includes(attribute) ? TRADE_OFFS[name] : undefined;
        const tradeOff = name === techniques[0] ? challenge.tradeOff : alternative;
        if (tradeOff !== undefined) return { name, tradeOff, line: hop.line };
      }
    }
  return undefined;
}
