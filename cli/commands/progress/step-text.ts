import type { NextStep } from "../../../graders/practice/status/next-step.ts";
import type { CliContext } from "../../context.ts";
import { createStyle } from "../../ui/terminal/style.ts";
import { wrap } from "../../ui/terminal/wrap.ts";

type Screen = Pick<CliContext, "columns" | "color">;

export function nextLine({ board, command }: NextStep, { color }: Screen): string {
  return `Next: ${createStyle(color).bold(board ?? command)}`;
}

/** The next step, with its reason and the way to do it without a browser. */
export function stepText(step: NextStep, screen: Screen): string {
  const { why, title, minutes, board, command } = step;
  const details = [
    `${title}${minutes === undefined ? "" : `, about ${minutes} min`}. ${why}.`,
    ...(board === undefined ? [] : [`Without a browser: ${command}`]),
  ];
  return [nextLine(step, screen), ...details.map((it) => wrap(it, screen.columns, "      "))].join(
    "\n",
  );
}
