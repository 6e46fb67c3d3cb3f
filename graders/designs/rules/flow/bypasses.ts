import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { isAlternative } from "../../design/branches.ts";
import { capacityOf, consumerOf, type Hop } from "../../design/design.ts";
import type { Bypass } from "../../task/data-flow.ts";
import { includesName } from "../../text/names.ts";
import { asSentence } from "../../text/phrases.ts";
import type { Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage } from "../rule.ts";
import type { Access } from "../steps/unwritten-reads.ts";
import { accessOf, mentionsData } from "./data-names.ts";

/** A `reason` is a clause from the task's definition. */
type Gap = Access & { readonly reason: string };

const EXAMPLE = { data: "celebrityTweets", box: "Redis", reason: "followers miss a tweet" };

export const BYPASS_MESSAGES = {
  "list-never-written": defineMessage({
    skill: "data-modeling",
    isOmission: true,
    word: (p: Gap): Message => ({
      what: `No step writes \`${p.data}\` to ${p.box}, so this read finds nothing, and ${p.reason}.`,
      hint: `Add \`write ${p.data}\` beside the fan-out, or read from a database after a miss.`,
    }),
    headline: (p) => [`A list in ${p.box} stays empty`, asSentence(p.reason)],
    examples: [EXAMPLE],
  }),
  "list-never-read": defineMessage({
    skill: "data-modeling",
    isOmission: true,
    word: (p: Gap): Message => ({
      what: `No step reads \`${p.data}\` from ${p.box}, so ${p.reason}.`,
      hint: `Add \`read ${p.data}\` to the request that reads what the fan-out has written.`,
    }),
    headline: (p) => [`Nobody reads a list in ${p.box}`, asSentence(p.reason)],
    examples: [EXAMPLE],
  }),
  "list-write-not-awaited": defineMessage({
    skill: "queues",
    word: (p: Gap): Message => ({
      what: `Nothing waits for the write of \`${p.data}\` to ${p.box}. If that write fails, nobody retries, and ${p.reason}.`,
      hint: "Wait for the write before the message is acknowledged.",
    }),
    headline: (p) => [`A write to ${p.box} gets lost`, asSentence(p.reason)],
    examples: [EXAMPLE],
  }),
};

/** Follows the rows that skip a fan-out, from their write to their read. */
export function brokenBypasses(blueprint: Blueprint, { hops }: Route, bypass: Bypass): Finding[] {
  const findings: Finding[] = [];
  const isOnlyCopy = (read: Hop): boolean => blueprint.fallbackOf(read) === undefined;
  for (const hop of hops.filter((it) => isBypass(blueprint, it, hops, bypass))) {
    const params = { ...accessOf(hop), reason: bypass.why };
    const partners = partnersOf(blueprint, hop);
    if (hop.verb === "read") {
      // A database can select the list from the rows themselves.
      const isQuery =
        capacityOf(hop.to).isDurable === true && blueprint.writersOf(hop.to, bypass.of).size > 0;
      if (partners.length === 0 && !isQuery && isOnlyCopy(hop))
        findings.push(gate({ rule: "list-never-written", params }, hop));
    } else if (partners.length === 0) findings.push(gate({ rule: "list-never-read", params }, hop));
    else if (hop.isHandOff && consumerOf(hop) !== undefined && partners.every(isOnlyCopy))
      findings.push(gate({ rule: "list-write-not-awaited", params }, hop));
  }
  return findings;
}

/** Whether a step uses such a list, going by its name, or by its place in the other branch of the fan-out. */
function isBypass(
  blueprint: Blueprint,
  hop: Hop,
  hops: readonly Hop[],
  { data, of, names }: Bypass,
): boolean {
  if (!isOwnAccess(blueprint, hop) || hop.branch !== "always") return false;
  if (![data, of].some((it) => mentionsData(blueprint, hop.name, it))) return false;
  const isFanOut = (it: Hop): boolean => it.verb === "write" && it.name === data;
  return (
    names.some((it) => includesName(hop.name, it)) ||
    (hop.verb === "write" && hops.some((it) => isFanOut(it) && isAlternative(it, hop)))
  );
}

/** The reads for a write, or the writes for a read. Two names in one box that both lack a partner may mean the same data. */
function partnersOf(blueprint: Blueprint, hop: Hop): Hop[] {
  const own = blueprint.hops.filter((it) => isOwnAccess(blueprint, it));
  const isUnpaired = ({ name, verb }: Hop): boolean =>
    !own.some((it) => it.name === name && it.verb !== verb);
  return own.filter(
    (it) => it.verb !== hop.verb && (it.name === hop.name || (it.to === hop.to && isUnpaired(it))),
  );
}

function isOwnAccess(blueprint: Blueprint, { verb, name, isDelete }: Hop): boolean {
  return (
    (verb === "read" || verb === "write") && isDelete !== true && !blueprint.data(name).isListed
  );
}
