import { participantId } from "../../model/participant-id.ts";
import type { Blueprint, Route } from "../../designs/calculate/blueprint.ts";
import { placementOf } from "../../designs/calculate/placement-of.ts";
import { type Box, type Step, isDurableWrite, stepNameOf } from "../../designs/model/design.ts";
import { withEdits } from "../../designs/model/open-question.ts";
import { dataLine, OTHER_DATA } from "../../designs/model/own-names.ts";
import { addBox, freeName, removeBox, setBoxCell } from "../edit/edit-boxes.ts";
import {
  appendToSection,
  fenceBody,
  lineAt,
  setFenceBody,
} from "../../designs/syntax/board/edit-lines.ts";
import { diagramAt, findBox, readBoard } from "../../designs/syntax/board/read-board.ts";
import type { Lookup } from "../../designs/problem/lookup.ts";
import { isAboutRequests } from "../../designs/advice/basics.ts";
import { likeness } from "../../designs/advice/notation/borrowed-steps.ts";
import type { Failure } from "../../designs/advice/notation/rewrite.ts";
import { ownNameOf } from "../../designs/judge/verdict/in-own-words.ts";
import { requestOf } from "../../designs/advice/agenda/headline-of.ts";
import { inOwnNames, withStartingRows } from "./borrow-statements.ts";
import { withOwnData } from "./with-own-data.ts";

/** Maps each reference component's name to its name on the user's board. Steps bypass a component without an entry. */
type Names = ReadonlyMap<string, string>;

/** The part of the reference design that a suggested change copies. */
export interface Borrowed {
  readonly routes: Route[];
  readonly names: Names;
  /** The data and providers whose steps are left out. */
  readonly omitted?: string[];
}

const ARROW = /^(\s*)[^:]+?(--?(?:>>|\)))[^:]+/;

/** Generates ever larger parts of the reference design to copy: one job or request, then groups of related ones. */
export function* borrowedRoutes(failure: Failure, text: string): Generator<Borrowed> {
  const { blueprint, ours, finding } = failure;
  const [shared, separate] = [boxNames(failure, text, true), boxNames(failure, text, false)];

  const all = ours.routes.filter(({ request = "" }) => !blueprint.sketched.includes(request));
  const { requests = [] } =
    blueprint.task.challenges?.find(({ id }) => id === finding.challenge) ?? {};
  const failing = all.filter(({ request }) => request === requestOf(blueprint, finding));
  const related = all.filter((it) => failing.includes(it) || requests.includes(it.request ?? ""));
  const jobs = all.filter(({ request }) => request === undefined);
  // If a request itself is broken, try requests before jobs, so that a job does not mask its missing step.
  const others = isAboutRequests(finding.check) ? [...related, ...jobs] : [...jobs, ...related];
  const singles = [...new Set([...failing, ...others])].map((it) => [it]);
  const groups = singles.map((it) => withPartners(failure, it, all));
  for (const routes of [...singles, ...groups.toSorted((a, b) => a.length - b.length)])
    yield { routes, names: shared };
  for (const routes of [failing, related, [...related, ...jobs], all])
    for (const names of [shared, separate])
      yield { routes: withPartners(failure, routes, all), names };
}

/**
 * Minimizes a working fix: drops unlisted data and routes that it does not need, and reuses the user's components
 * instead of new ones where possible.
 */
export function trimmed(
  { blueprint }: Failure,
  whole: Borrowed,
  works: (it: Borrowed) => boolean,
): Borrowed {
  let least = { omitted: [], ...whole };
  const attempt = (less: Partial<Borrowed>): void => {
    if (works({ ...least, ...less })) least = { ...least, ...less };
  };
  for (const name of new Set(whole.routes.flatMap(({ steps }) => steps.map(targetOf))))
    if (name && !(name in blueprint.task.data)) attempt({ omitted: [...least.omitted, name] });
  for (const route of whole.routes.toReversed())
    attempt({ routes: least.routes.filter((it) => it !== route) });
  const steps = least.routes.flatMap((it) => it.steps);
  for (const { name, kind } of new Set(steps.flatMap(({ from, to }) => [from, to]))) {
    const own = blueprint.design.boxes.filter((it) => it.kind === kind).map((it) => it.name);
    if (own[0] && kind !== "external" && !own.includes(least.names.get(name) ?? own[0]))
      attempt({ names: new Map(least.names).set(name, own[0]) });
  }
  return least;
}

function targetOf({ name, to }: Step): string {
  return to.kind === "external" ? to.name : name;
}

/** Candidate worksheets that move the data of the failing step or store to the kind of store the reference uses. */
export function* movedData(failure: Failure, text: string): Generator<string> {
  const { blueprint, finding } = failure;
  const names = boxNames(failure, text, false);
  const atFault = blueprint.steps.filter(({ line, to }) =>
    [line, to.line].includes(finding.line ?? 0),
  );
  for (const name of new Set(atFault.map((step) => step.name)))
    yield withBoxes(failure, withDataMoved(failure, text, [name], names), names);
}

/**
 * Candidate worksheets with a partition key for each table of a store: the column that the user's reads look up, or
 * else the reference design's key.
 */
export function* partitioned(
  { blueprint, ours }: Failure,
  text: string,
  store: string,
): Generator<string> {
  const keysByTable = new Map<string, { column: string; key: string; shardKey: string }>();
  for (const step of blueprint.steps) {
    const table = step.ownName ?? step.name;
    const { shardKey = "" } = homeOf(ours, step.name) ?? {};
    const isKeyed = step.name in blueprint.task.data && /^\w+$/.test(shardKey);
    if (step.to.name !== store || !isKeyed || keysByTable.has(table)) continue;
    const lookup = firstLookup(blueprint, step.name);
    const known = [...(lookup?.by ?? []), ...(lookup?.knows ?? [])];
    const [own = ""] = known;
    const fitsOurs =
      known.includes(shardKey) || lookup === (firstLookup(ours, step.name) ?? lookup);
    const { shardKeys, entity } = blueprint.data(step.name);
    const key = !fitsOurs && own in shardKeys ? own : shardKey;
    const { columns } = blueprint.design.keys.model.entities.find(({ id }) => id === entity) ?? {};
    const role = columns?.some(({ name }) => name === key) ? key : own;
    const column = placementOf(blueprint, step)?.roles.get(role)?.name ?? key;
    keysByTable.set(table, { column, key, shardKey });
  }
  for (const choice of ["column", "key", "shardKey"] as const) {
    const clauses = [...keysByTable].map(([table, keys]) => `${table} by ${keys[choice]}`);
    yield setBoxCell(text, store, "shard key", clauses.join(", "));
  }
}

/** The first read by key that a design makes of some data. */
function firstLookup(blueprint: Blueprint, data: string): Lookup | undefined {
  return blueprint.task.lookups?.find((lookup) => {
    const stepNames = lookup.in.flatMap((id) => blueprint.route(id)?.steps ?? []).map(stepNameOf);
    const isMade = [`read ${data}`, lookup.if].every((it) => !it || stepNames.includes(it));
    return lookup.data === data && isMade && !stepNames.includes(lookup.unless ?? "");
  });
}

/** The store that is the source of truth for some data. */
function homeOf({ steps }: Blueprint, data: string): Box | undefined {
  const writes = steps.filter((it) => it.name === data && it.verb === "write" && it.from !== it.to);
  return (writes.find(isDurableWrite) ?? writes[0])?.to;
}

/**
 * Extends `routes` with the routes that use the same newly added data or connection. For example, a fan-out that
 * writes a feed brings in the request that reads it.
 */
function withPartners({ blueprint }: Failure, routes: Route[], all: Route[]): Route[] {
  const useOf = ({ verb, name, to }: Step): string[] => {
    if (verb === "push" || verb === "hold") return ["connection"];
    return verb === "read" || verb === "write" ? [`${name} ${to.capacity.isDurable}`] : [];
  };
  const needed = routes.flatMap(({ steps }) => steps.flatMap(useOf));
  return all.filter((route) => {
    const own = blueprint.routes.flatMap((it) =>
      it.request === route.request ? it.steps.flatMap(useOf) : [],
    );
    const lacking = route.steps.flatMap(useOf).filter((use) => !own.includes(use));
    return routes.includes(route) || lacking.some((use) => needed.includes(use));
  });
}

/**
 * Maps the reference components to the user's, or to new names.
 * @param mayShare whether one of the user's components may replace several reference components
 */
function boxNames(failure: Failure, text: string, mayShare: boolean): Names {
  const { blueprint, ours } = failure;
  const kindOf = ({ kind }: Box): string =>
    mayShare ? kind.replace("kv", "sql").replace("gateway", "balancer") : kind;
  const pairs = ours.design.boxes.flatMap((our) =>
    blueprint.design.boxes
      .filter((own) => kindOf(own) === kindOf(our))
      .map((own) => ({
        our,
        own,
        fit: own.name === our.name ? Number.MAX_VALUE : likeness(failure, own, our),
      })),
  );
  const names = new Map<string, string>();
  for (const { our, own, fit } of pairs.toSorted((a, b) => b.fit - a.fit)) {
    const neighbors = ours.steps.flatMap(({ from, to }) =>
      from === our ? to : to === our ? from : [],
    );
    const isSpecialist = ["worker", "external", "client"].includes(our.kind);
    const isNamedForOther = ours.design.boxes.some(({ name }) => name === own.name);
    const rivals = mayShare && !isSpecialist && !isNamedForOther ? neighbors : ours.design.boxes;
    const isTaken = rivals.some(({ name }) => names.get(name) === own.name);
    const isUnrelated = our.kind === "external" && fit <= 1;
    if (!names.has(our.name) && !isTaken && !isUnrelated) names.set(our.name, own.name);
  }
  const onlyForwards = (box: Box): boolean =>
    box.capacity.role === "proxy" &&
    ours.steps.every(({ from, to, verb, attributes }) =>
      from === box
        ? verb === "pass" || verb === "hold"
        : to !== box || Object.keys(attributes).length === 0,
    );
  for (const box of ours.design.boxes)
    if (!names.has(box.name) && !(mayShare && onlyForwards(box)))
      names.set(box.name, freeName(text, box.name));
  return names;
}

export function withRoutes(failure: Failure, sheet: string, borrowed: Borrowed): string {
  const { blueprint, subject } = failure;
  const { routes, names, omitted = [] } = borrowed;
  const kept = routes.flatMap(({ steps }) => steps.filter((it) => !omitted.includes(targetOf(it))));
  const data = kept.map(({ name }) => name);
  let text = withDataMoved(failure, sheet, data, names);
  const outline = ({ request, steps }: Route): string => request ?? steps.map(stepNameOf).join();
  for (const route of routes) {
    const { answer } = subject.task;
    const diagram = diagramAt(readBoard(answer), route.steps[0]?.line ?? 0);
    if (diagram?.fences[0] === undefined) continue;
    const [ourFence] = diagram.fences;
    const lines: (string | undefined)[] = fenceBody(answer, ourFence).split("\n");
    for (const { line, from, to } of diagram.steps) {
      const caller = diagram.steps.findLast((it) => it.line < line && it.to === from)?.from ?? "";
      let stepName = withArrow(
        lineAt(answer, line),
        names.get(from) ?? names.get(caller),
        names.get(to),
      );
      // If the previous step (the registry lookup) was omitted, drop `route=registry`, which depends on it.
      if (lines[line - ourFence.line - 1] === undefined)
        stepName = stepName.replace("[route=registry]", "[]");
      const steps = route.steps.filter((it) => it.line === line);
      const isOmitted = steps.length > 0 && kept.every((it) => it.line !== line);
      const adapted =
        inOwnNames(blueprint, sheet, stepName, steps) ?? withOwnData(blueprint, stepName, steps);
      lines[line - ourFence.line] = names.has(to) && !isOmitted ? adapted : undefined;
    }
    const body = lines.filter((it) => it !== undefined).join("\n");
    const own = blueprint.routes.find((it) => outline(it) === outline(route));
    const id = route.request ?? diagramAt(readBoard(sheet), own?.steps[0]?.line ?? 0)?.id;
    const fence = readBoard(text).diagrams.find((it) => it.id === id)?.fences[0];
    if (fence) text = setFenceBody(text, fence, body);
    else if (diagram.isJob && !text.includes(body)) text = withJob(text, body);
  }
  // Declare which data each copied reference name holds, so that kata does not ask the user, who cannot know.
  for (const { name, data: held = OTHER_DATA } of failure.ours.design.ownNames?.all ?? [])
    if (data.includes(name) && ownNameOf(blueprint, name) === undefined)
      text = appendToSection(text, "Boxes", [dataLine(name, held)]);
  return withBoxes(failure, withStartingRows(blueprint, text, routes), names);
}

export function withJob(text: string, diagram: string): string {
  return appendToSection(text, "Background jobs", ["```mermaid", diagram, "```"]);
}

/** Redirects the user's steps to the store in which the reference design keeps their data. */
function withDataMoved(
  { blueprint, ours }: Failure,
  text: string,
  data: string[],
  names: Names,
): string {
  const edits = blueprint.steps.flatMap(({ name, from, to, line }) => {
    const home = data.includes(name) && to === homeOf(blueprint, name) && homeOf(ours, name);
    return home
      ? { line, text: withArrow(lineAt(text, line), from.name, names.get(home.name)) }
      : [];
  });
  return withEdits(text, edits);
}

/** Adds a row for each box that only the new steps use, and removes the boxes that have lost all their steps. */
function withBoxes({ blueprint, ours, subject }: Failure, sheet: string, names: Names): string {
  const steps = readBoard(sheet).diagrams.flatMap((it) => it.steps);
  let text = sheet;
  for (const { name, kind, line } of ours.design.boxes) {
    const own = names.get(name) ?? name;
    if (
      blueprint.design.boxes.some((it) => it.name === own) ||
      !steps.some(({ ids }) => ids.includes(participantId(own)))
    )
      continue;
    text = addBox(text, own, kind);
    const { row } = readBoard(subject.task.answer).table.find((it) => it.line === line) ?? {};
    for (const column of ["shard key", "regions"] as const)
      if (row?.[column]) text = setBoxCell(text, own, column, row[column]);
  }
  const used = steps.flatMap(({ from, to }) => [from, to]);
  for (const { name } of blueprint.steps.flatMap(({ from, to }) => [from, to]))
    if (!used.includes(name) && findBox(readBoard(text), name)) text = removeBox(text, name);
  return text;
}

function withArrow(line: string, from = "", to = ""): string {
  return line.replace(
    ARROW,
    (_, indent: string, arrow: string) => indent + participantId(from) + arrow + participantId(to),
  );
}
