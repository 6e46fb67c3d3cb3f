import { capacityOf } from "../../../designs/design/design.ts";
import { findBox, readBoard } from "../../../designs/sheet/edit/read-board.ts";
import type { Estimate } from "../../../designs/task/system.ts";
import { gradeNow } from "../grade-round.ts";
import { readFigure, type Reading } from "../notation/read-figure.ts";
import { subjectOf } from "../probes/probe.ts";
import { weakPoints } from "../probes/weak-points.ts";
import type { OpenProbe, Session } from "../session.ts";
import type { SheetView } from "../sheet-view.ts";

type SizeColumn = "machines" | "shards" | "copies" | "shard key";

/** An answer that is typed into a field. */
export type Field =
  | { readonly kind: "estimate"; readonly id: string; readonly estimate: Estimate }
  | { readonly kind: "size"; readonly box: string; readonly column: SizeColumn };

/** The type of answer that the interviewer waits for. `words` are kept, and never interpreted. */
export type AwaitedAnswer =
  | Field
  | { readonly kind: "pick"; readonly options: readonly string[] }
  | { readonly kind: "words" | "question" | "sheet" };

const SIZE_NAMES: Readonly<Record<SizeColumn, string>> = {
  machines: "Machines",
  shards: "Shards",
  copies: "Replicas, counting the primary,",
  "shard key": "Partition key",
};

export function awaitedAnswer(session: Session, sheet: SheetView): AwaitedAnswer {
  const { open, followUp, section, system } = session;
  if (open === undefined) {
    if (followUp?.isAnswered === false) return { kind: "words" };
    if (section.id === "requirements") return { kind: "question" };
    return { kind: followUp !== undefined || section.id === "wrapUp" ? "words" : "sheet" };
  }
  const options = optionsOf(session, open);
  if (options.length > 0) return { kind: "pick", options };
  if (open.isPredicting || open.probe.topic === "talk") return { kind: "words" };
  const [, id = ""] = subjectOf(open.probe).split(".");
  const estimate = open.probe.topic === "estimate" ? system.estimates[id] : undefined;
  if (estimate !== undefined) return { kind: "estimate", id, estimate };
  return sizeAsked(session, open, sheet) ?? { kind: "sheet" };
}

export function fieldLabel(field: Field): string {
  return field.kind === "estimate"
    ? field.estimate.label
    : `${SIZE_NAMES[field.column]} of ${field.box}`;
}

export function readField(field: Field, typed: string): Reading {
  if (field.kind === "estimate") return readFigure(typed, field.estimate);
  const isKey = field.column === "shard key";
  if ((isKey ? /^\p{L}[\p{L}\d_]*$/u : /^[1-9]\d{0,6}$/).test(typed))
    return { isRead: true, text: typed };
  return { isRead: false, text: isKey ? "I need the name of one key." : "I need a whole number." };
}

function optionsOf({ system }: Session, { probe, isPredicting }: OpenProbe): readonly string[] {
  const { options = [], choices = [], topic } = probe;
  if (isPredicting) return choices;
  if (topic === "choice") return [...options, ...choices];
  const [family, id = ""] = subjectOf(probe).split(".");
  const question = family === "question" ? system.design?.questions[id] : undefined;
  // After a wrong answer, the same options are offered again.
  const isRetry = options.length === 0 && question !== undefined && question.at === undefined;
  return isRetry ? question.options.map(({ text }) => text) : options;
}

function sizeAsked(session: Session, { probe }: OpenProbe, sheet: SheetView): Field | undefined {
  const point = weakPoints(gradeNow(session, sheet.text)).find(({ key }) => key === probe.key);
  const box = findBox(readBoard(sheet.text), point?.fault.box);
  if (point === undefined || box === undefined) return undefined;
  const isServer = capacityOf(box).role === "logic";
  const count = isServer ? "machines" : box.shards === undefined ? "shards" : "copies";
  const columns: Readonly<Record<string, SizeColumn>> = {
    "machines-missing": "machines",
    "shards-missing": "shards",
    "copies-missing": "copies",
    "incident-needs-size": count,
    "shard-key-missing": "shard key",
    "shard-key-unknown": "shard key",
  };
  const column = columns[point.fault.rule];
  return column && { kind: "size", box: box.name, column };
}
