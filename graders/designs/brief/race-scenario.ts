import { isAwaited, isOneMessage, type Step } from "../model/design.ts";
import type { BriefGap, BriefGuarantee, SharedInput } from "../problem/brief.ts";
import type { Challenge } from "../problem/challenge.ts";
import type { Input, Scenario } from "../problem/scenario.ts";
import { idOfName } from "../syntax/brief/id-of-name.ts";
import { guaranteeText, sharedText } from "../syntax/brief/read-guarantee.ts";
import { isSameName } from "../text/names.ts";
import { type Draft, stepsOf } from "./add-steps.ts";
import { inputsOf, type RequestInput } from "./request-inputs.ts";
import { flattened } from "../model/listing.ts";

const CALLERS = ["Ana", "Ben"] as const;
/** The input for the starting rows, as in `start: stock(left = :justEnough)`. */
const JUST_ENOUGH = "justEnough";
const MAX_CHOICES = 5;

/**
 * Gives a "one winner" test the scenarios that run the user's statements, or asks which inputs the two callers share.
 * A run counts the callers who are told that they succeeded. Where that does not tell who has the row, or where the
 * steps name no input, the general race rule judges the request instead.
 */
export function addRace(
  draft: Draft,
  guarantee: BriefGuarantee,
  write: Step,
  challenge: Challenge,
): BriefGap[] {
  const { task, brief } = draft;
  const { request, shared } = guarantee;
  const inputs = inputsOf(stepsOf(draft, request.id), draft.blueprint.design.program?.setup);
  const repliesTellWinner =
    isAwaited(write) &&
    !hasSeveralSuccesses(draft, request.id) &&
    !mayLoseLater(draft, request.id, write);
  if (inputs.length === 0 || !repliesTellWinner) return [];
  const sharing = (name: string): SharedInput | undefined =>
    shared.find((it) => isSameName(it.name, name));
  const isAnswered =
    shared.length > 0 &&
    shared.every(({ name }) => inputs.some((it) => isSameName(it.name, name))) &&
    inputs.every((it) => !it.isNumber || sharing(it.name)?.value !== undefined);
  if (!isAnswered) {
    const others = brief.guarantees.filter((it) => it.line === guarantee.line && it !== guarantee);
    const choices = likelySets(inputs, write).map((set) => {
      const lines = [{ ...guarantee, shared: set }, ...others].map(
        (it) => `- ${guaranteeText(it)}`,
      );
      const edits = [{ line: guarantee.line, text: lines.join("\n") }];
      return { answer: sharedText(set), meaning: "", edits };
    });
    const params = {
      request: request.id,
      data: guarantee.subject.id,
      inputs: inputs.map(({ name }) => name),
    };
    return [
      { rule: "ask-shared-inputs", params, line: write.line, challenge: challenge.id, choices },
    ];
  }

  const setup = (task.scenarioSetup ??= {
    inputs: { [JUST_ENOUGH]: { is: "a stock or a balance that serves one caller", value: 1 } },
    requests: {},
    start: "What the callers want is free, and there is just enough for one of them.",
    rowsFor: [],
  });
  const values: Record<string, string | number> = {
    [JUST_ENOUGH]: Math.max(1, ...shared.map(({ value = 0 }) => value)),
  };
  for (const { name, picks, isNumber } of inputs) {
    const id = idOfName(name);
    // Each value gets a starting row, so that a transfer finds its recipient as well as its sender.
    const first = idOfName(
      inputs.find((it) => !isNumber && picks !== undefined && it.picks === picks)?.name ?? name,
    );
    const own: Input = {
      is: `your input :${name}`,
      value: `${id}-{caller}`,
      ...(first !== id && { sameKindAs: first }),
    };
    setup.inputs[id] ??= own;
    if (sharing(name)) values[id] = sharing(name)?.value ?? `${id}-1`;
  }
  const ids = inputs.map(({ name }) => idOfName(name));
  setup.requests[request.id] = { inputs: ids, success: "Done", refusal: "Refused" };
  setup.rowsFor = [
    ...new Set([
      ...setup.rowsFor,
      ...inputs.filter((it) => it.isCompared && !it.isNumber).map((it) => idOfName(it.name)),
    ]),
  ];
  challenge.scenarios = scenariosOf(guarantee, values);
  return [];
}

function hasSeveralSuccesses({ blueprint }: Draft, request: string): boolean {
  const { nodes = [] } =
    blueprint.design.program?.listings.find((it) => it.request === request) ?? {};
  const successes = flattened(nodes).filter(
    (it) => it.kind === "reply" && it.statuses.some((status) => status < 300),
  );
  return Map.groupBy(successes, (it) => "to" in it && it.to)
    .values()
    .some((it) => it.length > 1);
}

/** Whether a later write can turn the caller away after an upsert, or an insert that no key protects, has been committed. */
function mayLoseLater(draft: Draft, request: string, write: Step): boolean {
  const { statement, attributes, transaction, name } = write;
  const set = statement?.kind === "access" ? statement.set : [];
  const isSent = (column: string): boolean =>
    set.some((it) => isSameName(it.column, column) && it.value.kind === "param");
  const { keys = [] } = draft.blueprint.design.keys.model.placements.get(name)?.[0]?.table ?? {};
  const isKeyed = keys.some(({ kind, columns }) => kind !== "index" && columns.every(isSent));
  const keepsRow = attributes.mode === "insert" ? !isKeyed : attributes.mode === "overwrite";
  if (!keepsRow || transaction !== undefined) return false;
  const steps = stepsOf(draft, request);
  return steps
    .slice(steps.indexOf(write) + 1)
    .some((it) => it.verb === "write" && isAwaited(it) && !isOneMessage(it, write));
}

function scenariosOf({ request, shared }: BriefGuarantee, values: Scenario["with"]): Scenario[] {
  const calls = CALLERS.map((by) => ({ call: request.id, by }));
  const same = `“${request.name}” with the same ${sharedText(shared)}`;
  const common = {
    expected: "One of them wins",
    with: values,
    never: [
      { count: "successes", of: [{}], above: 1, got: "Both win" },
      { count: "keptUpdates", of: [{}], above: 0, got: "The loser's update stays" },
    ],
    must: [{ count: "successes", of: [{}], atLeast: 1, got: "Nobody wins" }],
  } satisfies Partial<Scenario>;
  return [
    { ...common, id: "inTurn", story: `Ana, and then Ben, send ${same}.`, steps: calls },
    {
      ...common,
      id: "together",
      story: `Ana and Ben send ${same}, one second apart.`,
      steps: [{ race: calls.map((it) => [it]) }],
    },
  ];
}

/** The sets of inputs that two callers may share, the likeliest first. Numbers are in each, with values that rise. */
function likelySets(inputs: readonly RequestInput[], write: Step): SharedInput[][] {
  const numbers = inputs
    .filter((it) => it.isNumber)
    .map(({ name }, at) => ({ name, value: at + 1 }));
  const named = inputs.filter((it) => !it.isNumber && !/idempoten|^request_?id$/i.test(it.name));
  const own = inputsOf([write], undefined).map(({ name }) => name);
  const compared = named.filter((it) => it.isCompared);
  const isCaller = ({ name }: RequestInput): boolean =>
    /user|customer|owner|holder|buyer/i.test(name);
  const sets = [
    compared.filter((it) => own.includes(it.name) && !isCaller(it)),
    compared.filter((it) => !isCaller(it)),
    named.filter((it) => own.includes(it.name) && !isCaller(it)),
    compared,
    ...named.map((it) => [it]),
  ].map((set) => [...set.map(({ name }) => ({ name })), ...numbers]);
  const distinct = new Map(sets.filter((it) => it.length > 0).map((it) => [sharedText(it), it]));
  return [...distinct.values()].slice(0, MAX_CHOICES);
}
