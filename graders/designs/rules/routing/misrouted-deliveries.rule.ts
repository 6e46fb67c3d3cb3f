import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { holdersOf } from "../../calculate/load.ts";
import { requestRate } from "../../calculate/traffic.ts";
import { type Hop, isBatched, stepOf } from "../../design/design.ts";
import { isSameKey } from "../../design/is-same-key.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import { askFor, type Fault, gate, placeOf } from "../check.ts";
import { approachOf } from "../steps/owners.ts";

const CHOICES = {
  any: "It goes to any machine that is free, or stays on the sender's machine",
  registry: "This request looks up which machine has the connection, in a stored record",
  all: "It goes to every machine",
  subscription:
    "That machine has subscribed to a channel for each user, chat or stream that it serves",
  "by:key": "Connections and messages are routed by the same key, so they meet on the same machine",
};

/** A message for a device must reach the one machine, of many, that holds its connection. */
export function misroutedDeliveries(blueprint: Blueprint, route: Route): Fault[] {
  const listeners = blueprint.routes.filter(({ task }) => task?.devices?.wokenBy === route.request);
  return listeners.flatMap((listener) => {
    const [holder] = holdersOf(listener.hops);
    if (holder === undefined || holder.copies === 1) return [];
    const pushes = route.hops.filter(
      ({ verb, from }) => verb === "push" && from.kind !== "external",
    );
    const last =
      pushes.find(({ from }) => from === holder) ??
      pushes[0] ??
      route.hops.findLast(({ to }) => to === holder);
    if (last === undefined) return [];
    const forwards = route.hops.filter(
      ({ from, to, attributes }) =>
        attributes.route !== undefined && from === holder && to === holder,
    );
    const approach = approachOf(last);
    // How the sender's own request came in says nothing about the recipient.
    const isEntry = approach.at(-1)?.from.kind === "client";
    const steps = [...(isEntry ? [last] : approach), ...forwards];
    const hop =
      steps.find(({ attributes }) => attributes.route !== undefined) ??
      steps.find(({ verb }) => verb !== "push") ??
      last;

    // A key finds the machine only if the connection was placed by it too.
    const { route: stated = "by:" } = hop.attributes;
    const isShared =
      stated in CHOICES ||
      blueprint.design.partitions
        .get(holder)
        ?.keys.some((key) => isSameKey(`by:${key}`, stated)) === true ||
      listener.hops.some(({ attributes }) => attributes.route === stated);
    if (stated.startsWith("by:") && !isShared)
      return askFor(
        hop,
        "route",
        {
          rule: "ask-connection-route",
          params: {
            at: placeOf(hop),
            box: holder.name,
            route: stated === "by:" ? undefined : stated,
          },
        },
        CHOICES,
      );
    const loss = misdelivery(blueprint, route, listener, hop, holder.name);
    return loss === undefined ? [] : gate(loss, hop);
  });
}

/** Why a message misses the machine of `box` that holds the connection, if it does. */
function misdelivery(
  blueprint: Blueprint,
  sender: Route,
  listener: Route,
  hop: Hop,
  box: string,
): Diagnostic | undefined {
  const { route = "" } = hop.attributes;
  if (route === "any" || route.startsWith("salted"))
    return { rule: "message-to-any-machine", params: { box } };
  if (route === "registry") {
    const isRecorded = (read: Hop): boolean =>
      blueprint.routes.some(
        (it) =>
          it !== sender &&
          (it === listener || it.task === undefined) &&
          it.hops.some((write) => stepOf(write) === `write ${read.name}` && write.to === read.to),
      );
    if (!sender.hops.some((it) => it.verb === "read" && isRecorded(it)))
      return { rule: "connection-not-recorded", params: { box, listener: listener.request ?? "" } };
  }
  const perSecond = requestRate(blueprint, sender, {});
  if (
    route !== "all" ||
    listener.task?.devices?.isBroadcast === true ||
    isBatched(hop) ||
    perSecond <=
      blueprint.edition.thresholds.overload * (blueprint.edition.capacities.service.reads ?? 0)
  )
    return undefined;
  return { rule: "message-to-all-machines", params: { box, perSecond } };
}
