import type { Blueprint, Request, Route } from "../../calculate/blueprint.ts";
import { holdersOf } from "../../calculate/load.ts";
import { pollSeconds } from "../../calculate/traffic.ts";
import {
  type Box,
  capacityOf,
  type Hop,
  isAwaited,
  isCacheRead,
  isLocal,
  isParallel,
  stepOf,
} from "../../design/design.ts";
import type { BoxKind } from "../../task/capacities.ts";
import { inNotation, type Message } from "../../text/message.ts";
import { asSentence, capitalized, stepText, theRequest } from "../../text/phrases.ts";
import { type Check, distinct, type Fault, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { unlessMisread } from "./unless-misread.ts";

interface Access {
  readonly data: string;
  readonly box: string;
}

const READ_WHERE_WRITTEN = {
  why: "A box has only the data that some step has written to it.",
  hint: "Add that write to the other request, or read from the box that has the data.",
} as const;

/** How to write a step that takes more than a verb and a name. */
function notationOf(step: string, workKind: BoxKind | undefined): string | undefined {
  if (step.startsWith("work "))
    return `Write \`${step}\` in a message to a ${workKind ?? "worker or service"} box.`;
  if (step === "hold")
    return "Write `hold` on the client's call, or put a poll into `loop every 30 s`.";
  return step === "call provider" ? "The provider is a box of the kind `external`." : undefined;
}

const MESSAGES = {
  "no-steps": defineMessage({
    word: (): Message => ({ what: "This request has no steps yet." }),
  }),
  "steps-unconfirmed": defineMessage({
    word: (): Message => ({
      what: "kata cannot check this request until you have confirmed what each of its steps does.",
    }),
  }),
  "starts-inside": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `This request starts at ${p.box}.`,
      why: "A user sends this request, so it has to start at the client.",
      hint: "Make the client's call the first step.",
    }),
    examples: [{ box: "DB" }],
  }),
  "work-on-wrong-kind": defineMessage({
    word: (p: { work: string; kind: BoxKind }): Message => ({
      what: `The \`${p.work}\` work has to run on a box of the kind \`${p.kind}\`.`,
      why: "Ordinary servers do not have the hardware for it.",
      hint: "Move this step to such a box.",
    }),
    examples: [{ work: "generate", kind: "gpu" }],
  }),
  "store-reached-directly": defineMessage({
    word: (p: { from: string; to: string }): Message => ({
      what: `${p.from} accesses ${p.to} directly, with no service in between.`,
      why: "None of your code checks who may read or change what.",
      hint: "Delete this step, and let a service make the call.",
    }),
    examples: [{ from: "Client", to: "DB" }],
  }),
  "gateway-reaches-store": defineMessage({
    word: (p: { from: string; to: string }): Message => ({
      what: `${p.from} accesses ${p.to} directly, with no service in between. Does ${p.from} run your own code?`,
      hint: "If it does, give it the kind `service`. Otherwise, let a service make the call.",
    }),
    examples: [{ from: "Gateway", to: "DB" }],
  }),
  "wrong-kind-of-store": defineMessage({
    skill: "data-modeling",
    word: (p: Access & { reason: string; kinds: readonly BoxKind[] }): Message => ({
      what: `${p.box} is the wrong kind of store for \`${p.data}\`.`,
      why: asSentence(p.reason),
      hint: p.kinds.includes("search")
        ? "An inverted index lists, for each word, the texts that contain it. Use a box of the kind “search”, such as Elasticsearch."
        : "Keep this data in a kind of store that can answer such a query.",
    }),
    examples: [
      { data: "tweets", box: "Redis", reason: "they are looked up by word", kinds: ["search"] },
      { data: "tweets", box: "Redis", reason: "they are looked up by prefix", kinds: ["sql"] },
    ],
  }),
  "step-missing": defineMessage({
    word: (p: { step: string; workKind?: BoxKind | undefined }): Message => {
      const notation = notationOf(p.step, p.workKind);
      return {
        what: `This request does not ${stepText(p.step)}.`,
        why: "It cannot do its job without that step.",
        action: notation === undefined ? undefined : inNotation(notation),
      };
    },
    examples: [
      { step: "write tweets" },
      { step: "hold" },
      { step: "call provider" },
      { step: "work generate", workKind: "gpu" },
    ],
  }),
  "data-not-listed": defineMessage({
    word: (p: { data: string; line: number }): Message => ({
      what: `"${p.data}" is not one of the kinds of data that the task lists.`,
      action: inNotation(`See line ${p.line}.`),
    }),
    examples: [{ data: "posts", line: 90 }],
  }),
  "step-only-after-failure": defineMessage({
    word: (p: { step: string }): Message => ({
      what: `This request must ${stepText(p.step)}, but does so only after a failure.`,
      why: "A request that succeeds skips the step.",
      hint: "Make the step run every time, and not only after a failure.",
    }),
    examples: [{ step: "send" }],
  }),
  "write-not-durable": defineMessage({
    skill: "data-modeling",
    word: (p: Access): Message => ({
      what: `This request writes \`${p.data}\` only to ${p.box}, which is not a database of record: a cache, a search index or a server's memory can lose data.`,
      why: "The task says that this data must never be lost.",
      hint: "Write it to a database or an object store.",
    }),
    examples: [{ data: "tweets", box: "Redis" }],
  }),
  "read-never-written": defineMessage({
    word: (p: Access & { writer: string; isReplica: boolean }): Message => ({
      what: `This request reads \`${p.data}\` from ${p.box}, but ${theRequest(p.writer)} never writes that data there.`,
      ...READ_WHERE_WRITTEN,
      ...(p.isReplica && {
        hint: `If ${p.box} is a replica, delete it, and raise the number of replicas of its primary instead.`,
      }),
    }),
    examples: [
      { data: "tweets", box: "Redis", writer: "post", isReplica: true },
      { data: "tweets", box: "Redis", writer: "post", isReplica: false },
    ],
  }),
  "cache-never-filled": defineMessage({
    skill: "caching",
    word: (p: Access & { writer: string }): Message => ({
      what: `This request reads \`${p.data}\` from ${p.box}, but ${theRequest(p.writer)} never writes that data there, and no step fetches it from a database after a cache miss.`,
      ...READ_WHERE_WRITTEN,
    }),
    examples: [{ data: "tweets", box: "Redis", writer: "post" }],
  }),
  "miss-without-fallback": defineMessage({
    skill: "caching",
    word: (p: Access): Message => ({
      what: `When ${p.box} does not have the \`${p.data}\` data (a cache miss), this request has nowhere else to get it.`,
      why: "A cache holds only part of the data.",
      hint: "After this step, read the same data from the store that has all of it. If you already have that step, move it below this step.",
      lesson: "cache",
    }),
    examples: [{ data: "tweets", box: "Redis" }],
  }),
  "wrong-order": defineMessage({
    word: (p: { first: string; next: string; reason: string }): Message => ({
      what: `This request must ${stepText(p.first)} before it can ${stepText(p.next)}.`,
      why: asSentence(`with the steps as they are, ${p.reason}`),
      hint: `Steps run from the top of the list down, so move the step where you ${stepText(p.first)} above the step where you ${stepText(p.next)}.`,
    }),
    examples: [
      { first: "write seats", next: "call provider", reason: "the fan may pay for nothing" },
    ],
  }),
  "order-not-awaited": defineMessage({
    word: (p: { first: string; next: string; reason: string }): Message => ({
      what: `This request must ${stepText(p.first)} before it can ${stepText(p.next)}, but the second step does not wait for the first to finish.`,
      why: asSentence(p.reason),
      hint: "Wait for the first step to finish, or let the box that finishes the first step start the second.",
    }),
    examples: [
      { first: "write seats", next: "call provider", reason: "the fan may pay for nothing" },
    ],
  }),
  "needless-wait": defineMessage({
    skill: "queues",
    word: (p: { step: string; reason: string }): Message => ({
      what: `The caller has to wait for this request to ${stepText(p.step)}, although that step belongs in the background.`,
      why: asSentence(p.reason),
      hint: "Reply first, and do that work in the background.",
      lesson: "queues",
      action: {
        app: "Give the work to a Worker that reads from a Queue. If the work follows a write, draw the arrow to the Queue from the database, so that no crash can lose the message.",
      },
    }),
    examples: [{ step: "work resize", reason: "the first viewer watches a spinner" }],
  }),
  "answer-too-early": defineMessage({
    skill: "queues",
    word: (p: { step: string; reason: string }): Message => ({
      what: `This request replies to its caller without waiting to ${stepText(p.step)}.`,
      why: asSentence(p.reason),
      hint: "Reply only after that step has finished.",
    }),
    examples: [{ step: "work resize", reason: "the first viewer watches a spinner" }],
  }),
  "requests-undrawn": defineMessage({
    word: (p: { requests: readonly string[] }): Message => ({
      what: `For a grade, this design must also handle these requests: ${p.requests.join("; ")}.`,
    }),
    examples: [{ requests: ["Search", "Upload an image"] }],
  }),
  "poll-interval-missing": defineMessage({
    word: (): Message => ({
      what: "How does a device learn of an update: does it keep a connection open, or does it poll? If it polls, how often?",
      action: {
        ...inNotation("Put the request into `loop every 30 s`, or `hold` a connection."),
        app: "Select the first step. Enter a time under “Runs every”, or press “Change step” and keep the connection open.",
      },
    }),
  }),
  "device-never-told": defineMessage({
    skill: "queues",
    word: (p: { sender: string; box: string }): Message => ({
      what: `${capitalized(theRequest(p.sender))} never reaches ${p.box}, where the devices keep their connections open.`,
      why: "The devices therefore never get the update.",
      hint: "Pass the update on to that box, which can then push it to the devices.",
    }),
    examples: [{ sender: "send", box: "Chat" }],
  }),
};

export const WORKING_REQUESTS_RULE: Rule<typeof MESSAGES> = {
  title: "Each request can work",
  since: 1,
  stage: "steps",
  check: (blueprint) => [...checkPaths(blueprint), ...checkJobs(blueprint)],
  messages: MESSAGES,
  checks: {
    request: {
      tests: "This request of your definition has its steps, and they keep its promises.",
      isPerItem: true,
      interview: {
        order: 20,
        hint: "Read the request's task again. What must be stored before the caller is answered, and where does the next reader find it?",
        worked:
          "Follow the data: every read needs a request that wrote it there, and the caller waits only for what must be true when it gets its answer.",
      },
    },
    jobs: {
      tests: "The steps of the background jobs are possible.",
      interview: {
        order: 30,
        hint: "A job is code, so it starts at a worker or a service.",
        worked:
          "Draw a job like a request that no client starts: a worker reads what is left to do, does it, and marks it as done.",
      },
    },
  },
};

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

function checkJobs(blueprint: Blueprint): Check[] {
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

/** A partial sheet cannot pass while requests are only sketched. */
export function checkUndrawn({ sketched, task }: Blueprint): Check[] {
  const params = { requests: sketched.map((id) => task.requests[id]?.label ?? id) };
  const fault = { rule: "requests-undrawn", params, isGate: true, isQuestion: true } as const;
  const faults = [{ ...fault, line: undefined }];
  return sketched.length === 0
    ? []
    : [{ id: "undrawn", label: "Other requests", weight: 0, faults }];
}
