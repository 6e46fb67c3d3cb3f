import { isSameName, type Run, type RunStep } from "../../../../graders/designs/index.ts";
import { rowsToList } from "../../../ui/worksheet/run-words.ts";
import { type ArrowLook, plainArrows } from "../board/arrow-look.ts";
import { type BoxLook, plainBox } from "../board/box-look.ts";
import { badgeOf } from "../board/step-labels.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import type { EvidenceView } from "./evidence-view.ts";

/** The position of a step's actor among the run's actors, which picks its color. It is the same in every order. */
export function laneOf({ steps }: Run, { actor }: RunStep): number {
  const actors = new Set(steps.map((it) => it.actor).filter(Boolean));
  return [...actors].toSorted().indexOf(actor);
}

/** The board at one step of a run: that step's arrow and store are marked, and the run's boxes are the focus. */
export function runLooks(
  whiteboard: Whiteboard,
  run: Run,
  index: number,
): Pick<EvidenceView, "boxes" | "arrows" | "focus"> {
  const { at } = run.steps[index] ?? {};
  const played = run.steps.slice(0, index + 1);
  const tone = run.wrong?.index === index ? "bad" : "strong";
  const used = run.steps.flatMap((step) => (step.at ? [step.at.from, step.at.to] : []));

  const arrows = plainArrows(whiteboard).map((arrow): ArrowLook => {
    const isOn = (place: RunStep["at"]): boolean =>
      place?.from === arrow.from && place.to === arrow.to;
    const byActor = new Map(played.filter((it) => isOn(it.at)).map((it) => [it.actor, it]));
    const labels = [...byActor].map(([actor, step]) =>
      badgeOf(actor.charAt(0), { form: laneOf(run, step) > 0 ? "rival" : "step" }),
    );
    if (isOn(at)) return { ...arrow, labels, state: tone === "bad" ? "wrong" : "lit" };
    return { ...arrow, labels, state: labels.length > 0 ? "plain" : "faint" };
  });

  const tables = rowsToList(run, index).flatMap((row) => run.stored[row]?.table ?? []);
  const boxes = whiteboard.board.boxes.map((box): BoxLook => {
    const look = { ...plainBox(whiteboard, box), sizeText: undefined, regions: undefined };
    if (box.name !== at?.to) return { ...look, isDimmed: !used.includes(box.name) };
    const rows = look.rows.map((row) =>
      tables.some((table) => isSameName(table, row.name)) ? ({ ...row, tone } as const) : row,
    );
    return { ...look, rows, halo: tone };
  });
  return { boxes, arrows, focus: [...new Set(used)] };
}
