import type { Blueprint, Route } from "../../../../designs/calculate/blueprint.ts";
import { requestRate } from "../../../../designs/calculate/traffic.ts";
import type { BoxKind } from "../../../../designs/task/capacities.ts";
import { type Box, capacityOf } from "../../../../designs/design/design.ts";
import type { OwnDesign } from "../../own-design.ts";
import { KIND_NAMES, counted, listOf, requestName, roughly, sentences } from "../spoken-words.ts";
import { type WhyQuestion, isCore } from "./why-question.ts";

interface Purpose {
  readonly buys: string;
  readonly costs: string;
  readonly without: string;
  readonly skill: string;
}

const IN_A_DATABASE =
  "I would keep that data in a general-purpose database, until it is too slow or too large there";
const PURPOSES: Readonly<Partial<Record<BoxKind, Purpose>>> = {
  cdn: {
    buys: "it answers repeated requests from near the user, and keeps them off my servers",
    costs: "its copies can be out of date, and I pay for each byte that it serves",
    without: "every request would travel to my own servers",
    skill: "caching",
  },
  balancer: {
    buys: "it spreads requests over my servers, and takes a dead one out within seconds",
    costs: "it is one more hop, and needs a standby of its own",
    without:
      "DNS or the clients would have to choose a server, and would be slower to notice a dead one",
    skill: "bottlenecks",
  },
  gateway: {
    buys: "it authenticates, limits and routes requests in one place",
    costs: "it is one more hop, and a fault in it hits every request behind it",
    without: "each service would do those checks itself, behind a plain load balancer",
    skill: "apis",
  },
  service: {
    buys: "it keeps rules and credentials away from the clients, and scales on its own",
    costs: "it is one more thing to deploy, and each call to it can fail",
    without: "its code would run in another box, and share that box's load and failures",
    skill: "bottlenecks",
  },
  worker: {
    buys: "it does slow work at its own pace, and scales apart from the servers that answer users",
    costs: "its results come late, and work that it repeats after a crash must be safe to repeat",
    without: "the servers that answer users would do that work, and slow down under it",
    skill: "queues",
  },
  gpu: {
    buys: "it runs a large model many times faster than ordinary processors do",
    costs: "it is by far the most expensive machine, and is slow to start",
    without: "I would need a much smaller model, or far more time for each request",
    skill: "bottlenecks",
  },
  cache: {
    buys: "it answers from memory in about a millisecond, at very high rates",
    costs: "memory is expensive, and what it holds can be lost or out of date",
    without: "a durable store would take that traffic, on more machines",
    skill: "caching",
  },
  sql: {
    buys: "it gives me transactions, unique constraints and flexible queries",
    costs: "one primary takes all writes of a shard, and adding shards is my own work",
    without: "I would use a key-value store, and design a table for each query",
    skill: "data-modeling",
  },
  kv: {
    buys: "it reads and writes by key, and spreads its partitions over more machines by itself",
    costs: "there are no joins, and each further query needs its own table or index",
    without: "I would use a relational database, and shard it myself once it is full",
    skill: "data-modeling",
  },
  search: {
    buys: "it finds and ranks items by words and by several filters at once",
    costs: "it is a second copy of the data, which lags and must be kept in step",
    without: IN_A_DATABASE,
    skill: "data-modeling",
  },
  object: {
    buys: "it keeps large items cheaply and durably, with no machines to size",
    costs: "a call takes around 100 ms, and it finds an object only by its key",
    without: IN_A_DATABASE,
    skill: "data-modeling",
  },
  queue: {
    buys: "it holds work durably, so a slow or dead consumer neither blocks the sender nor loses anything",
    costs: "the work is done late, and a message can arrive twice",
    without: "the sender would call the consumer directly, and wait or fail with it",
    skill: "queues",
  },
  bus: {
    buys: "it gets a message to whoever has subscribed, without the sender knowing who that is",
    costs: "it stores nothing, so a subscriber that is away misses the message",
    without: "the sender would have to look up each receiver, and call it",
    skill: "queues",
  },
};

/** Why is this box there? It can be asked even before a request is traced through the box. */
export function boxQuestions({ blueprint, ours }: OwnDesign): WhyQuestion[] {
  return blueprint.design.boxes.flatMap((box) => {
    const purpose = PURPOSES[box.kind];
    if (purpose === undefined) return [];
    const routes = requestsAt(blueprint, (it) => it === box);
    const oursOfKind = requestsAt(ours, ({ kind }) => kind === box.kind);
    const needing = routes.length > 0 ? routes : oursOfKind;
    const names = listOf(needing.slice(0, 3).map(requestName));
    return {
      id: `box.${box.name}`,
      boxes: [box.name],
      routes,
      weight: "minor",
      skill: purpose.skill,
      ask: `You have ${box.name} on your sheet, as ${KIND_NAMES[box.kind]}${routes.length > 0 ? ` for ${names}` : ""}. Why does this design need it, what does it cost, and what would you do without it?`,
      hint: "Take the box away in your mind. Which request gets worse, and how?",
      points: [
        `You say what it buys: ${purpose.buys}`,
        `You name the price: ${purpose.costs}`,
        "You say what you would do without it",
      ],
      worked: sentences(
        needing.length > 0 && `I ${routes.length > 0 ? "use" : "would use"} it in ${names}.`,
        `The gain is that ${purpose.buys}. The price is that ${purpose.costs}.`,
        `Without it, ${purpose.without}.`,
        oursOfKind.length === 0 &&
          "This system can be built without such a box, so I keep it only if I want that gain.",
      ),
    };
  });
}

/** Why does one service take requests whose loads are so different? */
export function serviceQuestions({ blueprint, ours }: OwnDesign): WhyQuestion[] {
  const [service, ...others] = servicesOf(blueprint);
  if (service === undefined || others.length > 0) return [];
  const loads = requestsAt(blueprint, (it) => it === service)
    .filter((route) => route.task?.devices === undefined && isCore(blueprint, route))
    .map((route) => ({ route, rate: requestRate(blueprint, route, {}) }))
    .toSorted((a, b) => b.rate - a.rate);
  const [busiest, quietest] = [loads[0], loads.at(-1)];
  if (busiest === undefined || quietest === undefined || busiest.rate < 5 * quietest.rate)
    return [];
  const [heavy, light] = [requestName(busiest.route), requestName(quietest.route)];
  const serviceOf = ({ request = "" }: Route): Box | undefined =>
    ours.route(request)?.hops.find(({ to }) => to.kind === "service")?.to;
  const isSplitByUs = serviceOf(busiest.route) !== serviceOf(quietest.route);
  return [
    {
      id: "service.single",
      boxes: [service.name],
      routes: [busiest.route, quietest.route],
      weight: isSplitByUs ? "doubtful" : "minor",
      skill: "bottlenecks",
      ask: `You run both ${heavy} and ${light} on ${service.name}, your only service. Why one service for both? What would you split off first, and what would that cost?`,
      hint: "Compare the rates of the two requests. What does a surge or a bad release of one do to the other?",
      points: [
        `You compare the loads: about ${roughly(busiest.rate)} a second against ${roughly(quietest.rate)}`,
        "You say that the two share their failures and their releases",
        "You name the price of a split: more to deploy and to run",
      ],
      worked: sentences(
        "One service is the simplest to build, deploy and debug.",
        `But ${heavy} brings about ${counted(busiest.rate, "request")} a second at peak, and ${light} only ${roughly(quietest.rate)}.`,
        "They share machines, so a surge or a bad release of either takes the other down too.",
        isSplitByUs
          ? `I would give ${heavy} a service of its own, which scales and fails by itself. That costs a second deployment, and a way to route between the two.`
          : `I can live with that here. If it hurt, I would run ${heavy} on a pool of its own, at the price of a second deployment.`,
      ),
    },
  ];
}

/** Why this many replicas of a durable store? */
export function replicaQuestions({ blueprint }: OwnDesign): WhyQuestion[] {
  return blueprint.design.boxes.flatMap((box) => {
    const { copies, name, kind, regions = 1 } = box;
    const data = [...blueprint.heldBy(box).keys()].find(
      (it) => blueprint.data(it).loss === "never",
    );
    const isDatabase = kind === "sql" || kind === "kv";
    if (!isDatabase || copies === undefined || data === undefined || regions > 1) return [];
    const effect =
      copies === 1
        ? "a dead machine stops its requests, and a dead disk loses all since the last backup"
        : copies === 2
          ? "the data survives one dead machine, but then has no spare, and two cannot form a majority"
          : "one machine or availability zone can fail, and a majority still has every confirmed write";
    return {
      id: `replicas.${data}`,
      boxes: [name],
      routes: requestsAt(blueprint, (it) => it === box),
      weight: copies === 1 ? "major" : "minor",
      skill: "replication",
      ask: `You keep \`${data}\` in ${name} with ${counted(copies, "replica")}. Why that number? Say when a write counts as done, and what that costs.`,
      hint: "Let one machine die just after a write was confirmed. Where is that write now?",
      points: [
        `You say what a failure does: ${effect}`,
        "You weigh waiting for another replica against losing the latest writes",
      ],
      worked: sentences(
        `With ${counted(copies, "replica")}, ${effect}.`,
        copies < 3 && "I would run three, in different availability zones.",
        `\`${data}\` must not be lost, so I confirm a write only once ${copies > 3 ? "a majority" : "a second replica"} has it.`,
        "That costs a millisecond or two between zones, and each replica costs a machine for every shard.",
        "Replicating in the background is faster, but a failover would lose the latest writes.",
        copies > 3 &&
          `Replicas beyond three mainly add reads: about ${roughly(capacityOf(box).reads ?? 0)} a second each.`,
      ),
    };
  });
}

function servicesOf(blueprint: Blueprint): Box[] {
  return blueprint.design.boxes.filter(({ kind }) => kind === "service");
}

/** The requests that touch such a box. */
export function requestsAt(
  blueprint: Blueprint,
  isWanted: (box: Box) => boolean,
): Blueprint["routes"] {
  return blueprint.routes.filter(
    ({ task, hops }) =>
      task !== undefined && hops.some(({ from, to }) => isWanted(from) || isWanted(to)),
  );
}
