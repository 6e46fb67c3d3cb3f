import { lineCount, textWidth } from "./text-width.ts";

/** A box whose name fits on one line. These figures repeat those of `3-boxes.css` and `3-tables.css`. */
export const BOX = { width: 144, height: 60 } as const;
const NAME = { font: { px: 13, isBold: true }, width: 133, lineHeight: 17 } as const;
const DRAWER = { font: { px: 12 }, width: 127, lineHeight: 14, padding: 5 } as const;

/** The drawer hangs below a box, and lists its regions and tables. More lines would reach the next row. */
export const MAX_DRAWER_LINES = 3;

/** A long name wraps, and makes its box taller. */
export function boxHeight(name: string): number {
  return BOX.height + NAME.lineHeight * (lineCount(name, NAME.font, NAME.width) - 1);
}

export function drawerHeight(lines: number): number {
  return lines === 0 ? 0 : DRAWER.padding + DRAWER.lineHeight * lines;
}

export function fitsInDrawer(line: string): boolean {
  return textWidth(line, DRAWER.font) <= DRAWER.width;
}
