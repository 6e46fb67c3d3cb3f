import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Box, capacityOf, type Hop } from "../../design/design.ts";
import type { Derivation } from "../../task/data-flow.ts";
import type { Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage } from "../rule.ts";
import type { Access } from "../steps/unwritten-reads.ts";
import { accessOf, mayAccess, ownNameOf } from "./data-names.ts";

export const SOURCE_MESSAGES = {
  "derived-without-source": defineMessage({
    skill: "data-modeling",
    isOmission: true,
    word: (p: Access & { writer: string; source: string }): Message => ({
      what: `${p.writer} writes \`${p.data}\` to ${p.box}, but no step gives ${p.writer} the \`${p.source}\` to compute that from.`,
      hint: `Add \`read ${p.source}\` before the write, or call the servers that keep that data.`,
    }),
    headline: (p) => [`${p.writer} has nothing to work on`, "No step brings its input."],
    examples: [{ data: "topLists", box: "DB", writer: "Ranker", source: "counts" }],
  }),
};

/** Finds a job that writes derived data, although none of its boxes has a source. */
export function missingSources(
  blueprint: Blueprint,
  { task, hops }: Route,
  { data, from }: Derivation,
): Finding[] {
  const write = hops.findLast(
    (it) => it.verb === "write" && it.name === data && it.isDelete !== true,
  );
  if (task !== undefined || write === undefined) return [];
  const sources = [data, ...from];
  const elsewhere = blueprint.hops.filter((it) => !hops.includes(it));
  const mayHaveSource = (box: Box): boolean =>
    capacityOf(box).role !== "logic" || elsewhere.some(({ to }) => to === box);
  const bringsSource = (hop: Hop): boolean =>
    hop.verb === "read"
      ? mayAccess(blueprint, hop, sources)
      : hop.verb !== "write" && mayHaveSource(hop.to);
  // A store can compute one of its tables from another, or roll up the same table.
  const isInStore = elsewhere.some(
    (it) => it.to === write.to && it.verb === "write" && sources.includes(it.name),
  );
  const isFetched = hops.slice(0, hops.indexOf(write)).some(bringsSource);
  if (isInStore || isFetched || hops.some((it) => mayHaveSource(it.from))) return [];
  const source = ownNameOf(blueprint, from[0] ?? "");
  const params = { ...accessOf(write), writer: write.from.name, source };
  return [gate({ rule: "derived-without-source", params }, write)];
}
