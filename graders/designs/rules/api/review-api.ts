import { sum } from "../../quantity/score.ts";
import type { ApiNotes } from "../../sheet/api/api-notes.ts";
import { isSafe, isWrite, OPERATION } from "../../sheet/api/bind-operations.ts";
import { castFields, type Casting } from "../../sheet/api/cast-fields.ts";
import { fitOperation } from "../../sheet/api/fit-operation.ts";
import { isMet } from "../../sheet/api/match-operations.ts";
import type { ReadApi, ReadOperation } from "../../sheet/api/read-api.ts";
import type { Signature } from "../../sheet/api/read-signatures.ts";
import type { Edition } from "../../task/editions/edition.ts";
import { isInForce } from "../../task/editions/editions.ts";
import type { Operation } from "../../task/system.ts";
import { diagnosticOf } from "../../text/diagnostic.ts";
import type { Message } from "../../text/message.ts";
import { defineMessage } from "../rule.ts";
import { checkCaller } from "./check-caller.ts";
import { checkFields } from "./check-fields.ts";
import { checkInputs } from "./check-inputs.ts";
import { checkRepeats } from "./check-repeats.ts";
import { checkStatus } from "./check-status.ts";
import { apiVerdict, type ApiVerdict, lookedFor, type OperationVerdict } from "./grade-by-names.ts";
import { lintOperations } from "./lint-operations.ts";
import { byNote, type Labeled, type Objection } from "./objection.ts";

export const OPERATION_MESSAGES = {
  "operation-missing": defineMessage({
    word: ({ label }: { label: string }): Message => ({
      what: `Your API has no operation for "${label}".`,
    }),
    examples: [{ label: "Post a tweet" }],
  }),
  "ask-operation": defineMessage({
    word: ({ label, operationId }: Labeled): Message => ({
      what: `Which operation of your API does a client call for "${label}"?`,
      action: byNote(operationId, "operation"),
    }),
    examples: [{ label: "Post a tweet", operationId: "postTweet" }],
  }),
  "operation-may-lack": defineMessage({
    word: ({ needs }: { needs: readonly string[] }): Message => ({
      what: `An interviewer may also look for: ${needs.join(", ")}. This note costs no points.`,
    }),
    examples: [{ needs: ["when to try again"] }],
  }),
};

/** What a line earns for its verb and its noun alone. */
const NAME_CREDIT = 0.2;
/** The most that an operation earns while it prevents a pass. */
const MAX_REFUSED_CREDIT = 0.5;

export interface OperationReview {
  readonly operation: Operation;
  readonly written: Signature | undefined;
  readonly cast: readonly Casting[];
  readonly objections: readonly Objection[];
}

export interface ApiReview {
  /** Whether it has no operation at all. Then it is only a part that is left to do. */
  readonly isBlank: boolean;
  readonly line: number;
  readonly operations: readonly OperationReview[];
  readonly verdict: ApiVerdict;
}

const reviews = new WeakMap<ReadApi, ApiReview>();

/** Checks an API against what the task's requests cannot do without. */
export function reviewApi(api: ReadApi): ApiReview {
  const review = reviews.get(api) ?? reviewAnew(api);
  reviews.set(api, review);
  return review;
}

function reviewAnew(api: ReadApi): ApiReview {
  const { line, signatures, notes, operations: bindings, people, remarks } = api;
  const asked = bindings.map(({ operation }) => operation);
  // A line that a question offers may yet turn out to be needed.
  const unused = signatures.filter(
    (it) => !bindings.some(({ written, candidates }) => written === it || candidates.includes(it)),
  );
  const unbound = signatures.filter((it) => !bindings.some(({ written }) => written === it));
  const operations = askedOnce(
    bindings.map((it) =>
      reviewOperation(it, furtherLines(it.operation, unbound, asked), notes, people),
    ),
  );
  const checked = operations.flatMap(({ operation, written }) =>
    isChecked(operation) && operation.essentials !== undefined ? (written ?? []) : [],
  );
  const lints = lintOperations(signatures, checked);
  const verdict = apiVerdict(
    operations.map((it) => verdictOf(it, api.edition)),
    unused,
    [...remarks, ...lints],
  );
  return { isBlank: signatures.length === 0, line, operations, verdict };
}

function isChecked({ required, essentials }: Operation): boolean {
  return required || essentials?.isCheckedIfWritten === true;
}

/** One operation of the task may be written as several lines, such as `start` and `end`. */
function furtherLines(
  operation: Operation,
  unbound: readonly Signature[],
  all: readonly Operation[],
): Signature[] {
  const fit = fitOperation(operation, all);
  return isWrite(operation) ? unbound.filter((it) => !isSafe(it) && fit(it) > 0) : [];
}

/** One answer about a user ID often settles all operations that take it, so only the first is asked. */
function askedOnce(all: readonly OperationReview[]): OperationReview[] {
  const questions = all
    .flatMap(({ objections }) => objections)
    .filter((it) => it.rule === "ask-whose-id");
  const isRepeat = (it: Objection): boolean =>
    it.rule === "ask-whose-id" &&
    questions.find(({ params }) => params.field === it.params.field) !== it;
  return all.map((it) => ({
    ...it,
    objections: it.objections.filter((one) => !isRepeat(one)),
  }));
}

function reviewOperation(
  { operation, written, candidates, cast }: ReadOperation,
  further: readonly Signature[],
  notes: ApiNotes,
  people: readonly string[],
): OperationReview {
  const { id: operationId, label, required } = operation;
  if (candidates.length > 0) {
    const names = candidates.map(({ name }) => name);
    const choices = notes.choices(operation, OPERATION, names);
    const params = { label, operationId };
    const objections = [{ rule: "ask-operation", params, choices }] as const;
    return { operation, written: undefined, cast: [], objections };
  }
  if (written === undefined) {
    const objections = required
      ? ([{ rule: "operation-missing", params: { label } }] as const)
      : [];
    return { operation, written, cast: [], objections };
  }
  const objections = [
    ...checkStatus(operation, written, notes),
    ...checkFields(operation, written, cast, notes),
    ...[written, ...further].flatMap((line) => {
      const own = line === written ? cast : castFields(operation, line);
      return [
        ...checkCaller(operation, line, own, notes, people),
        ...checkInputs(operation, line, own, notes),
        ...checkRepeats(operation, line, own, notes),
      ];
    }),
  ];
  return { operation, written, cast, objections: isChecked(operation) ? objections : [] };
}

function verdictOf(
  { operation, written, cast, objections }: OperationReview,
  edition: Edition,
): OperationVerdict {
  const { id, label, required, needs } = operation;
  const diagnostics = objections.map(diagnosticOf);
  const base = { id, label, required, lookedFor: lookedFor(operation) };
  if (written === undefined) return { ...base, credit: 0, lacking: [], diagnostics };
  const wanted = needs.filter((need) => isInForce(need, edition));
  const unmet = wanted.filter((need) => !isMet(written, need)).map(({ say }) => say);
  const unplayed = cast.filter(({ field }) => field === undefined).map(({ role }) => role.name);
  const played = sum(cast.map(({ field }) => Number(field !== undefined))) / cast.length;
  const credit = cast.length === 0 ? 1 : NAME_CREDIT + (1 - NAME_CREDIT) * played;
  return {
    ...base,
    credit: objections.length === 0 ? credit : Math.min(credit, MAX_REFUSED_CREDIT),
    evidence: written.text,
    line: written.line,
    lacking: unplayed.map((name) => `the ${name}`),
    diagnostics: [
      ...diagnostics,
      ...(unmet.length === 0
        ? []
        : [{ rule: "operation-may-lack", params: { needs: unmet } } as const]),
    ],
  };
}
