import {
  findBox,
  type Level,
  POLICY_ATTRIBUTES,
  type PolicyName,
  readBoard,
  type Subject,
} from "../../../../../graders/designs/index.ts";
import {
  type Action,
  actionName,
  actionText,
  changedDetails,
  CLAUSES,
  type Detail,
  hasNewTarget,
  hasOneOption,
  JOINED,
  type PartDifference,
  partDifferences,
  type RequestDifference,
  type StepDifference,
  stepDifferences,
  tableTargets,
} from "../../../../../graders/editor/index.ts";
import { KINDS } from "../../../whiteboard/layout/kinds.ts";
import {
  type ChangeGroup,
  type ChangeLine,
  positionOf,
  readerOf,
  requestLabel,
} from "../../../../ui/worksheet/step-change-lines.ts";
import {
  isOfNewTable,
  KEY_NAMES,
  partText,
  SETTING_NAMES,
} from "../../../whiteboard/review/part-words.ts";

/** The two hints that follow the author's hint in a level. Both are generated from our fix. */
export interface GeneratedHints {
  /** The boxes, tables, columns and jobs that the fix needs, and the requests that it changes. */
  readonly parts: readonly string[];
  /** Its steps and settings, with blanks for what the learner must choose. */
  readonly steps: readonly ChangeGroup[];
}

const BLANK = "___";

export function generatedHints(
  subject: Subject,
  level: Pick<Level, "sheet" | "solvedSheet" | "hintedSheet">,
): GeneratedHints {
  const { sheet, hintedSheet: solvedSheet = level.solvedSheet } = level;
  const reader = readerOf(subject);
  const all = partDifferences(sheet, solvedSheet);
  const parts = all.filter((it) => !isOfNewTable(it, all));
  const requests = stepDifferences(reader, sheet, solvedSheet).flatMap((request) => {
    const lines = request.steps.flatMap((it) => blankStep(it, request) ?? []);
    const label = requestLabel(subject, request);
    return lines.length === 0
      ? []
      : { ...request, request: { id: request.diagram.id, label }, lines };
  });
  const settings = parts
    .flatMap(blankSetting)
    .map((text): ChangeLine => ({ state: "changed", text }));
  const needed = [
    ...parts.flatMap((it) => neededPart(it, parts) ?? []),
    ...requests.map(({ diagram, state, request: { label } }) => {
      if (!diagram.isJob) return `A change to “${label}”`;
      if (state === "new") return label;
      return `${state === "removed" ? "No more need for" : "A change to"} ${label.replace("The", "the")}`;
    }),
  ];
  return {
    parts: [...new Set(needed)],
    steps: [
      ...(settings.length > 0 ? [{ lines: settings }] : []),
      ...requests.map(({ request, lines }) => ({ request, lines })),
    ],
  };
}

function neededPart(part: PartDifference, all: readonly PartDifference[]): string | undefined {
  if (part.kind === "policy") return "A change to the timeouts and retries of every call";
  if (part.kind === "setting") {
    const isNew = all.some((it) => it.kind === "box" && it.box.name === part.box.name);
    return isNew ? undefined : `A change to ${part.box.name} itself`;
  }
  if (part.isRemoved) return part.kind === "box" ? `No more need for ${part.box.name}` : undefined;
  if (part.kind === "box")
    return `A new box (${KINDS[part.box.kind].name}), such as ${part.box.name}`;
  return part.kind === "key" ? `${KEY_NAMES[part.key.kind]} in ${part.table}` : partText(part);
}

function blankSetting(part: PartDifference): string[] {
  if (part.kind === "setting") {
    const otherwise = part.isRemoved ? ", or leave that to kata" : "";
    return [`${part.box.name}: ${SETTING_NAMES[part.setting]} ${BLANK}${otherwise}`];
  }
  if (part.kind === "column")
    return [`${part.table}: ${part.isRemoved ? `remove ${part.column}` : `add a column ${BLANK}`}`];
  if (part.isRemoved) return [];
  if (part.kind === "key") return [`${KEY_NAMES[part.key.kind]} on ${BLANK} in ${part.table}`];
  if (part.kind !== "policy") return [];
  return [`Set timeouts and retries: ${POLICY_ATTRIBUTES[part.name as PolicyName].ask} ${BLANK}`];
}

function blankStep(difference: StepDifference, request: RequestDifference): ChangeLine | undefined {
  const { state, action, was } = difference;
  const caller = action.place.at.from;
  if (state === "removed") return { state, caller, text: actionText(action) };
  const { added, dropped } = changedDetails(difference);
  // For a new step, omits clauses that only state the default, such as "without a lock".
  const clauses = added
    .filter(({ clause }) => was || action.own?.part.attributes.get(clause.attribute) !== "none")
    .filter((it) => was || !isQuestion(it))
    .map((it) => blankClause(it, difference));
  if (was === undefined) {
    const start =
      action.own?.verb === "relay"
        ? `Send its changes to a queue: ${BLANK}`
        : actionText(action, BLANK, verbToPick(action));
    const text = [start, ...clauses].join(" ");
    return { state, caller, text, position: positionOf(difference, request) };
  }
  const changes = [
    was.own?.verb !== action.own?.verb && `change its verb to ${BLANK}`,
    hasNewTarget(difference) && `change its target to ${BLANK}`,
    was.place.at.from !== caller && `move it to the box ${BLANK}`,
    state === "moved" &&
      `move it, so that it comes ${difference.previous ? "after" : "before"} ${BLANK}`,
    ...dropped.map(({ text }) => `remove “${text}”`),
    clauses.join(" "),
  ].filter(Boolean);
  const text = `${actionName(was)}: ${changes.join(", ")}`;
  return changes.length === 0 ? undefined : { state, caller: was.place.at.from, text };
}

/**
 * The verb to name in a hint, as the editor's menu offers it. A database's menu has no plain `write` or `increment`.
 */
function verbToPick({ own, place }: Action): string | undefined {
  const caller = findBox(readBoard(place.text), place.at.from);
  const target = tableTargets(place, caller).find(({ box }) => box.name === place.at.to);
  if (own?.part.verb !== "write" || target?.verbs.includes(own.verb) !== false) return own?.verb;
  if (!target.verbs.includes("update")) return "write";
  if (own.verb === "increment") return "update, with its verb changed to increment,";
  if (own.where.length > 0) return "update";
  const isInsert = ["id", "onConflict"].some((it) => own.part.attributes.has(it));
  return isInsert ? "insert" : "insert or update";
}

/** Whether a detail is the answer to one of this problem's questions, rather than a clause from the editor's menus. */
function isQuestion({ clause: { attribute } }: Detail): boolean {
  return !["set", "where", ...CLAUSES.map((it) => it.attribute)].includes(attribute);
}

/** A clause for a hint: named as in the editor, with blanks for its values. */
function blankClause(detail: Detail, { action: { own } }: StepDifference): string {
  const { clause } = detail;
  if (clause.name === clause.attribute) return `${clause.name} ${BLANK} = ${BLANK}`;
  if (isQuestion(detail)) return `+ your answer when kata asks “${clause.name}”`;
  const isComplete = detail === JOINED || (own !== undefined && hasOneOption(clause, own.part));
  return `+ ${clause.name}${isComplete ? "" : ` ${BLANK}`}`;
}
