import { isPlain } from "../../../../ui/text/marks.ts";

const BARS = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"];
/** Numbers take more space than bars, so fewer fit. */
const MAX_NUMBERS = 5;

/** Draws the last `width` values as bars from 0 to `max`, or as numbers in plain output. */
export function sparkline(values: readonly number[], max: number, width: number): string {
  if (isPlain()) {
    return values
      .slice(-Math.min(width, MAX_NUMBERS))
      .map((value) => Math.round(value))
      .join(" ");
  }
  return values
    .slice(-width)
    .map((value) => {
      const level = Math.floor((Math.max(0, value) / max) * BARS.length);
      return BARS[Math.min(BARS.length - 1, level)] ?? "";
    })
    .join("");
}
