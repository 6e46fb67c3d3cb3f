import { readEntities } from "../../../designs/sheet/tables/parse-entities.ts";
import { changeStep } from "../../../designs/sheet/edit/edit-steps.ts";
import {
  type Diagram,
  findBox,
  readBoard,
  type Step,
} from "../../../designs/sheet/edit/read-board.ts";
import type { MessagePart } from "../../../designs/sheet/drawing/step-label.ts";
import { changedLabel, stepMessage } from "../../../designs/sheet/edit/step-message.ts";
import { API_NOTE } from "../../../designs/sheet/api/api-note.ts";

/* An assistant redraws a whole path or part, and may leave out answers that kata wrote there. */

type Pairs = NonNullable<MessagePart["pairs"]>;

/** One operation of a step. */
interface Operation {
  readonly step: Step;
  readonly part: number;
  readonly words: string;
  readonly pairs: Pairs;
}

/**
 * Gives the steps of a redrawn path the attributes that they had before. A step is the same if it does
 * the same at the same box, or else at another box of that kind.
 * @param dropped the names of the attributes that the candidate has taken back
 * @returns the sheet, and the attributes whose step is gone
 */
export function keepAttributes(
  before: string,
  drawn: string,
  request: string,
  dropped: readonly string[],
): { readonly sheet: string; readonly lost: string[] } {
  const diagram = diagramOf(drawn, request);
  const [old, now] = [operationsOf(diagramOf(before, request)), operationsOf(diagram)];
  const kindOf = ({ step }: Operation): string | undefined =>
    findBox(readBoard(drawn), step.to)?.kind ?? findBox(readBoard(before), step.to)?.kind;
  const sources = new Map<Operation, Operation>();
  for (const placeOf of [({ step }: Operation): string => step.to, kindOf])
    for (const it of now.filter((operation) => !sources.has(operation))) {
      const taken = [...sources.values()];
      const source = old.find(
        (was) => !taken.includes(was) && placeOf(was) === placeOf(it) && isSameWork(was, it),
      );
      if (source !== undefined) sources.set(it, source);
    }
  const keptOf = ({ pairs }: Operation): Pairs => pairs.filter(([name]) => !dropped.includes(name));
  let sheet = drawn;
  for (const step of diagram?.steps ?? []) {
    const message = stepMessage(step);
    const parts = message.parts.map((part, at) => {
      const operation = now.find((it) => it.step === step && it.part === at);
      const source = operation && sources.get(operation);
      const added = (source ? keptOf(source) : []).filter(
        ([name]) => !new Map(part.pairs).has(name),
      );
      return added.length === 0 ? part : { ...part, pairs: [...(part.pairs ?? []), ...added] };
    });
    if (diagram !== undefined && parts.some((part, at) => part !== message.parts[at]))
      sheet = changeStep(sheet, diagram, step, { text: changedLabel(step, { ...message, parts }) });
  }
  const stated = now.flatMap(({ pairs }) => pairs.map((pair) => pair.join("=")));
  const lost = old
    .filter((it) => ![...sources.values()].includes(it))
    .flatMap((it) => keptOf(it).map((pair) => pair.join("=")))
    .filter((attribute) => !stated.includes(attribute));
  return { sheet, lost };
}

/** The new text of a data model or an API, with the answers that the old one had about what is still there. */
export function withOldAnswers(part: "dataModel" | "api", old: string, text: string): string {
  const lines = old.split("\n");
  const tables = readEntities(text, 1).entities.map(({ name }) => name.toLowerCase());
  const answers =
    part === "api"
      ? lines.filter((line) => API_NOTE.test(line))
      : readEntities(old, 1)
          // "No table holds the messages" may be just what the new text changes.
          .answers.filter(({ table = "" }) => tables.includes(table.toLowerCase()))
          .filter((answer) =>
            answer.kind === "holding" ? !answer.isDenied : answer.way !== "scan",
          )
          .map(({ line }) => lines[line - 1] ?? "");
  return [text, ...answers.filter((line) => !text.includes(line.trim()))].join("\n");
}

/** The label of a call between servers is free text, so any two such calls do the same. */
function isSameWork(was: Operation, now: Operation): boolean {
  const isOperation = ({ words }: Operation): boolean =>
    /^(?:read|write|delete|work) |^(?:send|relay|call|hold|ack)\b/.test(words);
  return isOperation(was) || isOperation(now)
    ? was.words === now.words
    : was.step.isReply === now.step.isReply;
}

export function diagramOf(sheet: string, id: string): Diagram | undefined {
  return readBoard(sheet).diagrams.find((it) => it.id === id);
}

function operationsOf(diagram: Diagram | undefined): Operation[] {
  return (diagram?.steps ?? []).flatMap((step) =>
    stepMessage(step).parts.map(({ words, pairs = [] }, part) => ({
      step,
      part,
      words,
      pairs,
    })),
  );
}
