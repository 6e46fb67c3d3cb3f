import { withoutControls } from "../../../../../graders/model/index.ts";
import type { Card } from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { createStyle } from "../../../../ui/text/style.ts";
import { wrap } from "../../../../ui/text/wrap.ts";

type Screen = Pick<CliContext, "columns" | "color">;

const MAX_WIDTH = 90;

export function questionText(
  heading: string,
  question: string,
  { columns, color }: Screen,
): string {
  const style = createStyle(color);
  return `${style.dim(heading)}\n${style.bold(wrap(withoutControls(question), Math.min(columns, MAX_WIDTH)))}\n`;
}

export function answerText({ answer, tradeOff, source }: Card, { columns, color }: Screen): string {
  const lines = (text: string): string =>
    wrap(withoutControls(text), Math.min(columns, MAX_WIDTH), "  ");
  const more = [
    tradeOff && lines(`Trade-off: ${tradeOff}`),
    source && createStyle(color).dim(lines(`Read on: ${source.title}, ${source.url}`)),
  ].filter((line) => line !== undefined);
  return `${[lines(answer), ...(more.length > 0 ? ["", ...more] : [])].join("\n")}\n`;
}
