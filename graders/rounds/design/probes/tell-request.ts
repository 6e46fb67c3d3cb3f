import type { Blueprint, Route } from "../../../designs/calculate/blueprint.ts";
import { type Hop, isAwaited, isLocal, stepOf } from "../../../designs/design/design.ts";
import {
  KIND_NAMES,
  listOf,
  providerName,
  requestName,
  sentences,
  everyText,
} from "./spoken-words.ts";
import { meaningOf } from "../../../designs/task/meanings/meanings.ts";

/**
 * One request of a design, as a candidate would tell it. It names kinds of boxes, since the
 * listener's own boxes have other names.
 */
export function tellRequest(blueprint: Blueprint, route: Route): string {
  const hops = route.hops.filter((hop) => hop.branch !== "rare" && isWorthTelling(blueprint, hop));
  const isAnswered = route.task?.isInternal === false && route.task.devices === undefined;
  const cut = isAnswered ? hops.findLastIndex(isAwaited) + 1 : hops.length;
  const [before = [], after = []] = [hops.slice(0, cut), hops.slice(cut)].map((some) =>
    clausesOf(blueprint, some),
  );
  const [needed] = hops.flatMap((hop) => route.task?.waitsFor[stepOf(hop)] ?? []);
  const [harm] = hops.flatMap((hop) => route.task?.neverWaitsFor[stepOf(hop)] ?? []);
  const opening = `For ${requestName(route)},`;
  return sentences(
    ...told(before, [opening, "Next,", "Then"]),
    before.length > 0 && isAnswered && "That is all that the caller waits for.",
    ...told(after, [
      before.length > 0
        ? "In the background,"
        : `${opening} the caller waits for nothing. In the background,`,
      "Next,",
      "Then",
    ]),
    needed && `An earlier reply will not do: ${needed}.`,
    harm && `Waiting for more would do harm: ${harm}.`,
  );
}

/** Two clauses make a sentence. */
function told(clauses: readonly string[], [first, ...later]: readonly string[]): string[] {
  return Array.from({ length: Math.ceil(clauses.length / 2) }, (_, at) => {
    const opening = at === 0 ? first : later[(at - 1) % later.length];
    return `${opening} ${clauses.slice(2 * at, 2 * at + 2).join(", and ")}.`;
  });
}

function isWorthTelling(blueprint: Blueprint, hop: Hop): boolean {
  if (hop.verb === "read" || hop.verb === "write") {
    const isRefill = hop.branch === "miss" && blueprint.isFill(hop);
    return blueprint.data(hop.name).isListed && !isRefill;
  }
  return ["work", "send", "push", "hold"].includes(hop.verb) || hop.name === "provider";
}

/** One clause for all that a message reads, and one for all that it writes. */
function clausesOf(blueprint: Blueprint, hops: readonly Hop[]): string[] {
  const clauses = hops.map((hop) =>
    clauseOf(
      blueprint,
      hops.filter(({ line, verb }) => line === hop.line && verb === hop.verb),
    ),
  );
  return clauses.filter((it, at) => it !== clauses[at - 1]);
}

function clauseOf(blueprint: Blueprint, [hop, ...rest]: readonly Hop[]): string {
  if (hop === undefined) return "";
  const who = hop.from.kind === "client" ? "the client" : "I";
  const does = (verb: string): string => (who === "I" ? `I ${verb}` : `${who} ${verb}s`);
  const data = listOf([hop, ...rest].map(({ name }) => `\`${name}\``));
  const place = isLocal(hop) ? "the server's own memory" : KIND_NAMES[hop.to.kind];
  const ifMissed = hop.branch === "miss" || hop.from.kind === "cdn" ? "on a miss " : "";
  const safeguard = Object.entries(hop.attributes).flatMap(
    ([name, value]) => meaningOf(name, value).clause ?? [],
  )[0];
  const how = safeguard === undefined ? "" : ` ${safeguard}`;
  switch (hop.verb) {
    case "read":
      return `${ifMissed}${does("read")} ${data} from ${place}${how}`;
    case "write": {
      if (hop.isDelete === true) return `${does("delete")} ${data} from ${place}`;
      const isBatched = hop.everySeconds !== undefined && hop.parent !== undefined;
      const batch = isBatched ? ` ${everyText(hop.everySeconds ?? 0)}` : "";
      return `${does("write")} ${data} to ${place}${batch}${how}`;
    }
    case "work":
      return `${KIND_NAMES[hop.to.kind]} ${blueprint.task.work[hop.name]?.label}`;
    case "send":
      return hop.outboxOf === undefined
        ? `${does("put")} a message on ${place}`
        : `the committed change goes from the store to ${place}`;
    case "push":
      return "I push the news to whoever is waiting for it";
    case "hold":
      return "the client keeps a connection open";
    default:
      return `${ifMissed}${does("call")} ${providerName(blueprint, hop)}${how}`;
  }
}
