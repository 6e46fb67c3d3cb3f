import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import type { RepeatCause } from "../../messages/topics/retries.ts";
import { type Check, type Fault, ask, distinct, gate } from "../check.ts";
import {
  type Hop,
  capacityOf,
  consumerOf,
  isDurableWrite,
  isLocal,
  isOneMessage,
} from "../../design/design.ts";
import { callerKeyFault } from "./caller-key.ts";
import { ownerFault } from "../steps/owners.ts";

const WEAK_KEYS = ["none", "fresh", "lookup"] as const;

/** Every request arrives twice, and every message is delivered twice. */
export function checkRepeats(blueprint: Blueprint): Check[] {
  const { data, provider } = blueprint.task;
  if ([...Object.values(data), provider].every((it) => it?.once === undefined)) return [];
  const faults = blueprint.routes.flatMap((route) => [
    ...repeatedWrites(blueprint, route),
    ...repeatedCalls(blueprint, route),
  ]);
  return [{ id: "retry", label: "A request arrives twice", weight: 0, faults: distinct(faults) }];
}

function repeatedCalls({ task: { provider } }: Blueprint, { request, way, hops }: Route): Fault[] {
  const calls = hops.filter(({ verb }) => verb === "call" && provider?.once !== undefined);
  return calls.flatMap((call) => {
    const { key = "" } = call.attributes;
    const mayOnlyAsk =
      !("call provider" in way) || calls.some((it) => it !== call && it.attributes.key !== "query");
    const values = `fresh caller lookup row none${mayOnlyAsk ? " query" : ""}`;
    if (!values.split(" ").includes(key)) return ask(call, "key", values);
    const cause = WEAK_KEYS.find((it) => it === key);
    if (cause === undefined) return [];
    const params = { request, box: call.to.name, consequence: provider?.once ?? "", cause };
    return gate({ rule: "called-twice", params }, call);
  });
}

function repeatedWrites(blueprint: Blueprint, route: Route): Fault[] {
  const { request = "", hops } = route;
  const writes = hops.filter(({ verb, branch }) => verb === "write" && branch !== "rare");
  const creating = writes.filter((hop) => {
    const { once, writtenBy } = blueprint.data(hop.name);
    const first = writes.find((it) => it.name === hop.name && isDurableWrite(it));
    return once !== undefined && writtenBy.includes(request) && hop === first;
  });
  return creating.flatMap((hop, at) => {
    // One key covers a transaction.
    if (creating.slice(0, at).some((it) => isOneMessage(it, hop))) return [];
    const isMarker = (it: Hop): boolean =>
      writes.indexOf(it) < writes.indexOf(hop) &&
      consumerOf(it) === consumerOf(hop) &&
      (it.name === blueprint.data(hop.name).once?.guard || !blueprint.data(it.name).isListed);
    const keyed = writes.filter(
      (it) => it.attributes.key !== undefined && (isOneMessage(it, hop) || isMarker(it)),
    );
    const marker = writes.find((it) => isMarker(it) && blueprint.data(it.name).isListed);
    const faults = [...keyed, marker ?? hop, hop].map((it) => keyFault(blueprint, route, it, hop));
    return faults.includes(undefined)
      ? []
      : (faults.find((it) => it?.isQuestion) ?? faults[0] ?? []);
  });
}

/** Undefined if the key of `hop` keeps `effect` from happening twice. */
function keyFault(blueprint: Blueprint, route: Route, hop: Hop, effect: Hop): Fault | undefined {
  const { key = "", mode } = hop.attributes;
  const isConsumer = consumerOf(hop) !== undefined || capacityOf(hop.from).role === "broker";
  const values = `fresh caller lookup row none same${isConsumer ? " offset" : ""}`;
  const twice = (cause: RepeatCause): Fault =>
    gate(
      { rule: "written-twice", params: { request: route.request ?? "", data: effect.name, cause } },
      hop,
    );
  if (!values.split(" ").includes(key)) return ask(hop, "key", values);
  const weak = WEAK_KEYS.find((it) => it === key);
  if (weak !== undefined) return twice(weak);
  if (key === "same" && (mode === "add" || hop !== effect)) return twice("adds");
  if (isLocal(hop)) return ownerFault(blueprint, hop);
  return key === "caller" && hop === effect
    ? callerKeyFault(blueprint, route, hop, twice)
    : undefined;
}
