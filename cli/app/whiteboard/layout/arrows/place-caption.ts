import type { Point } from "../../../../../graders/designs/index.ts";
import { type Area, covered, segmentsOf } from "../area.ts";
import { textWidth } from "../text-width.ts";

/** The user's own label of an arrow, such as "CDC". Unlike a step's label, it stands beside the line. */
export type PlacedCaption = Area & { readonly lines: readonly string[] };

/** The font of `3-arrows.css`, a little smaller because the estimate of widths is generous. */
const FONT = { px: 12 };
export const CAPTION_LINE_PX = 15;
/** The larger gaps clear a step's badge, or the boxes at the ends of a short arrow. */
const GAPS_PX = [4, 14, 32, 48];
const SHARES_ALONG = [0.5, 0.3, 0.7, 0.15, 0.85];
const SHORT_LINE = /\S.{0,9}(?=\s|$)|\S+/g;

/** Places a caption where it covers the least, near the middle of a long segment. It is never omitted. */
export function placeCaption(
  text: string,
  route: readonly Point[],
  obstacles: readonly Area[],
): PlacedCaption | undefined {
  let best: { caption: PlacedCaption; cost: number } | undefined;
  for (const lines of [[text], text.match(SHORT_LINE) ?? [text]]) {
    const width = Math.max(...lines.map((line) => textWidth(line, FONT)));
    const height = lines.length * CAPTION_LINE_PX;
    for (const segment of segmentsOf(route))
      for (const gap of GAPS_PX.flatMap((px) => [-px, px]))
        for (const share of SHARES_ALONG) {
          const offset = (length: number, size: number): number =>
            length > 0 ? share * length - size / 2 : gap - (gap < 0 ? size : 0);
          const x = segment.x + offset(segment.width, width);
          const y = segment.y + offset(segment.height, height);
          const caption = { x, y, width, height, lines };
          const cost =
            covered(caption, obstacles) +
            3 * Math.abs(gap) -
            Math.sqrt(segment.width + segment.height);
          if (cost < (best?.cost ?? Infinity)) best = { caption, cost };
        }
  }
  return best?.caption;
}
