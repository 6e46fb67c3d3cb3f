import { holdersOf } from "../../calculate/load.ts";
import type { Blueprint, Request, Route } from "../../calculate/blueprint.ts";
import { pollSeconds } from "../../calculate/traffic.ts";
import {
  type Box,
  type Hop,
  capacityOf,
  isAwaited,
  isCacheRead,
  isLocal,
  isParallel,
  stepOf,
} from "../../design/design.ts";
import { type Check, type Fault, distinct, gate } from "../check.ts";
import { unlessMisread } from "./unless-misread.ts";

/** Whether each request works at all. Of each, only the first fault is named, since it may cause the others. */
export function checkPaths(blueprint: Blueprint): Check[] {
  const entries = Object.entries(blueprint.task.requests);
  const own = new Map(
    entries.map(([id, request]) => [id, ownFault(blueprint, blueprint.route(id), request)]),
  );
  const isSound = (id: string): boolean => own.get(id) === undefined;
  return entries
    .filter(([id]) => !blueprint.sketched.includes(id))
    .map(([id, { label }]) => {
      const route = blueprint.route(id);
      const fault = own.get(id) ?? (route && sharedFault(blueprint, route, isSound));
      return { id: `request.${id}`, label, weight: 0, faults: fault === undefined ? [] : [fault] };
    });
}

export function checkJobs(blueprint: Blueprint): Check[] {
  const hops = blueprint.routes
    .filter(({ task }) => task === undefined)
    .flatMap((route) => route.hops);
  const faults = distinct(hops.flatMap((hop) => illegalHop(blueprint, hop) ?? []));
  return hops.length === 0 ? [] : [{ id: "jobs", label: "Background jobs", weight: 0, faults }];
}

function ownFault(
  blueprint: Blueprint,
  route: Route | undefined,
  request: Request,
): Fault | undefined {
  const [first] = route?.hops ?? [];
  if (route?.openLine !== undefined)
    return {
      rule: "steps-unconfirmed",
      isGate: true,
      isQuestion: true,
      line: route.openLine,
    };
  if (route === undefined || first === undefined)
    return { rule: "no-steps", isGate: true, isQuestion: true, line: route?.line };
  const { role } = capacityOf(first.from);
  if (!request.isInternal && role !== "outside" && role !== "logic")
    return gate({ rule: "starts-inside", params: { box: first.from.name } }, first);
  const illegal = route.hops
    .map((hop) => illegalHop(blueprint, hop))
    .find((it) => it !== undefined);
  return (
    illegal ??
    missingStep(blueprint, route) ??
    wrongOrder(blueprint, route, request) ??
    wrongWait(route, request)
  );
}

function illegalHop(blueprint: Blueprint, hop: Hop): Fault | undefined {
  const { from, to, verb, name } = hop;
  const [caller, target] = [capacityOf(from).role, capacityOf(to).role];
  const { needs } = blueprint.data(name);
  const isInside = target === "broker" || (target === "store" && to.kind !== "object");
  const isOutsider = caller === "outside" || caller === "proxy";
  const isAllowed =
    hop.outboxOf?.kind === "cdn" ||
    (from.kind === "gateway" && (to.kind === "cache" || to.kind === "kv" || target === "broker")) ||
    // Envoy and NGINX count in a cache, and poll for their settings.
    ((from.kind === "gateway" || from.kind === "balancer") &&
      (to.kind === "cache" || (verb === "read" && hop.everySeconds !== undefined))) ||
    (from.kind === "client" && target === "broker" && blueprint.task.hasTrustedClients);
  const workKind = verb === "work" ? blueprint.task.work[name]?.kind : undefined;
  if (workKind !== undefined && workKind !== to.kind)
    return gate({ rule: "work-on-wrong-kind", params: { work: name, kind: workKind } }, hop);
  if (isInside && isOutsider && !isAllowed) {
    const params = { from: from.name, to: to.name };
    return from.kind === "gateway"
      ? { ...gate({ rule: "gateway-reaches-store", params }, hop), isQuestion: true }
      : gate({ rule: "store-reached-directly", params }, hop);
  }
  if (
    verb === "read" &&
    needs !== undefined &&
    blueprint.fallbackOf(hop) === undefined &&
    !isLocal(hop) &&
    !needs.kinds.includes(to.kind)
  )
    return gate(
      {
        rule: "wrong-kind-of-store",
        params: { box: to.name, data: name, reason: needs.why, kinds: needs.kinds },
      },
      hop,
    );
  return undefined;
}

function missingStep(
  blueprint: Blueprint,
  { missingSteps: [step], hops, line }: Route,
): Fault | undefined {
  if (step === undefined) return undefined;
  const [verb, name = ""] = step.split(" ");
  const attempt = hops.find((hop) => stepOf(hop) === step);
  if (attempt?.branch === "rare")
    return gate({ rule: "step-only-after-failure", params: { step } }, attempt);
  if (attempt?.verb === "write")
    return unlessMisread(
      blueprint,
      gate({ rule: "write-not-durable", params: { data: name, box: attempt.to.name } }, attempt),
      hops.filter((hop) => hop.verb === "write" && hop.name === name),
    );
  if (attempt?.verb === "read")
    return gate(
      {
        rule: "cache-never-filled",
        params: {
          data: name,
          box: attempt.to.name,
          writer: blueprint.data(name).writtenBy[0] ?? "",
        },
      },
      attempt,
    );
  const unlisted = hops.find(
    (hop) => hop.verb === verb && hop.name !== "" && !blueprint.data(hop.name).isListed,
  );
  const isData = verb === "read" || verb === "write";
  const fault: Fault = {
    rule: "step-missing",
    params: { step, workKind: verb === "work" ? blueprint.task.work[name]?.kind : undefined },
    ...(isData &&
      unlisted && {
        note: { rule: "data-not-listed", params: { data: unlisted.name, line: unlisted.line } },
      }),
    isGate: true,
    line,
  };
  return isData
    ? unlessMisread(
        blueprint,
        fault,
        hops.filter((hop) => hop.verb === verb && (verb === "read" || hop.branch !== "miss")),
      )
    : fault;
}

function wrongOrder(blueprint: Blueprint, { hops }: Route, { order }: Request): Fault | undefined {
  for (const { first, next, why } of order) {
    const at = hops.findIndex((hop) => stepOf(hop) === next && hop.branch !== "rare");
    const later = hops[at];
    if (later === undefined) continue;
    const isDone = (hop: Hop): boolean =>
      stepOf(hop) === first &&
      !isParallel(hop, later) &&
      !blueprint.mayOvertake(later, hop) &&
      !hop.isHandOff &&
      (hop.isBeforeReply || !later.isBeforeReply);
    const isFirst = (hop: Hop): boolean => stepOf(hop) === first;
    const earlier = hops.slice(0, at);
    if (!hops.some(isFirst) || earlier.some(isDone)) continue;
    const rule = earlier.some(isFirst) ? "order-not-awaited" : "wrong-order";
    return gate({ rule, params: { first, next, reason: why } }, later);
  }
  return undefined;
}

function wrongWait({ hops }: Route, { waitsFor, neverWaitsFor }: Request): Fault | undefined {
  const awaited = hops.filter(isAwaited);
  const needless = awaited.find(
    (hop) => Object.hasOwn(neverWaitsFor, stepOf(hop)) && !isLocal(hop) && !isOptionalRead(hop),
  );
  if (needless !== undefined)
    return gate(
      {
        rule: "needless-wait",
        params: { step: stepOf(needless), reason: neverWaitsFor[stepOf(needless)] ?? "" },
      },
      needless,
    );
  const early = hops.find(
    (hop) =>
      Object.hasOwn(waitsFor, stepOf(hop)) && !awaited.some((it) => stepOf(it) === stepOf(hop)),
  );
  return (
    early &&
    gate(
      {
        rule: "answer-too-early",
        params: { step: stepOf(early), reason: waitsFor[stepOf(early)] ?? "" },
      },
      early,
    )
  );
}

/** A request that goes on without it does not depend on it. */
function isOptionalRead({ verb, attributes, parent }: Hop): boolean {
  return verb === "read" && (attributes.fail ?? parent?.attributes.fail) === "skip";
}

/**
 * Finds a fault that involves another request, such as reading data that nobody writes. The fault is
 * not reported if that other request is itself broken.
 */
function sharedFault(
  blueprint: Blueprint,
  route: Route,
  isSound: (request: string) => boolean,
): Fault | undefined {
  const reads = route.hops.filter(
    ({ verb, name }) => verb === "read" && blueprint.data(name).writtenBy.every(isSound),
  );
  const [unfilled] = reads.flatMap((hop) => {
    const fault = unfilledRead(blueprint, hop);
    return fault === undefined ? [] : [unlessMisread(blueprint, fault, [hop])];
  });
  const { wokenBy } = route.task?.devices ?? {};
  return (
    unfilled ??
    (wokenBy !== undefined && isSound(wokenBy)
      ? unwokenDevice(blueprint, route, wokenBy)
      : undefined)
  );
}

function unfilledRead(blueprint: Blueprint, hop: Hop): Fault | undefined {
  const { to, name } = hop;
  const { isListed, loss, writtenBy } = blueprint.data(name);
  if (!isListed || blueprint.fallbackOf(hop) !== undefined || isOptionalRead(hop)) return undefined;
  const isWritten = blueprint.writersOf(to, name).size > 0;
  if (
    isLocal(hop)
      ? isWritten || loads(blueprint, to, name)
      : blueprint.isFilled(hop) && (to.kind !== "cache" || loss !== "never")
  )
    return undefined;
  if (isCacheRead(hop) && (loss === "never" || isLocal(hop) || to.kind === "cdn"))
    return gate({ rule: "miss-without-fallback", params: { data: name, box: to.name } }, hop);
  const [writer] = writtenBy;
  if (writer === undefined) return undefined;
  const isReplica =
    capacityOf(to).isDurable === true &&
    blueprint.design.boxes.some(
      (box) => box !== to && box.kind === to.kind && blueprint.writersOf(box, name).size > 0,
    );
  return gate(
    { rule: "read-never-written", params: { data: name, box: to.name, writer, isReplica } },
    hop,
  );
}

/** Whether a server fetches this data from a store, or has it delivered, to keep it in memory. */
function loads(blueprint: Blueprint, box: Box, name: string): boolean {
  return blueprint.routes.some(({ hops }) =>
    hops.some((hop, at) =>
      hop.verb === "read"
        ? hop.name === name && !isLocal(hop) && (hop.from === box || hop.parent?.from === box)
        : hop.to === box &&
          hop.from !== box &&
          hops.slice(0, at).some((it) => it.name === name && !isLocal(it)),
    ),
  );
}

function unwokenDevice(blueprint: Blueprint, { hops }: Route, wokenBy: string): Fault | undefined {
  const [first] = hops;
  const [holder] = holdersOf(hops);
  if (first === undefined) return undefined;
  if (holder === undefined) {
    return pollSeconds(hops) === undefined
      ? { ...gate({ rule: "poll-interval-missing" }, first), isQuestion: true }
      : undefined;
  }
  // The box behind a gateway knows its connections too.
  const known = [
    holder,
    ...hops
      .filter((hop) => hop.from === holder && capacityOf(hop.to).role === "logic")
      .map(({ to }) => to),
  ];
  const isReached = blueprint
    .route(wokenBy)
    ?.hops.some(({ to, from, verb }) =>
      capacityOf(to).role === "logic"
        ? known.includes(to)
        : verb === "push" && known.includes(from),
    );
  return isReached === true
    ? undefined
    : gate({ rule: "device-never-told", params: { sender: wokenBy, box: holder.name } }, first);
}
