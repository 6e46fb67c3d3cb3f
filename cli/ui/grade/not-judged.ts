import { type GradeReport, withoutControls } from "../../../graders/model/index.ts";
import type { Style } from "../text/style.ts";
import { wrap } from "../text/wrap.ts";

export const NOT_JUDGED = "Not judged in Python";

/** The checks that a pass says nothing about, each with the reason. */
export function notJudgedBlock(
  { notJudged = [] }: GradeReport,
  style: Style,
  width: number,
): string {
  const lines = notJudged.map(({ what, why }) =>
    wrap(withoutControls(`${what}: ${why}`), width, "  ", "    "),
  );
  return lines.length === 0 ? "" : [style.bold(NOT_JUDGED), ...lines].join("\n");
}
