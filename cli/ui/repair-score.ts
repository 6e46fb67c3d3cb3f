import { plural } from "../../graders/model/index.ts";
import type { RepairEnd } from "../../graders/records/index.ts";

export function repairScoreText({
  points,
  gone,
  bugs,
  broken,
  minutes,
  linesChanged,
}: RepairEnd): string {
  const rest =
    broken === 0
      ? "nothing else broken"
      : `${broken} other ${plural(broken, "property", "properties")} broken`;
  return `${points}/100: ${gone} of ${bugs} mistakes gone, ${rest}, ${minutes} min, ${linesChanged} ${plural(linesChanged, "line")} changed`;
}
