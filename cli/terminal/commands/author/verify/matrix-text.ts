import type { Verification } from "../../../../../graders/katas/index.ts";
import type { CliContext } from "../../../../context.ts";
import { createStyle } from "../../../../ui/text/style.ts";
import { wrap } from "../../../../ui/text/wrap.ts";

type Kill = Verification["matrix"][string][number];

const CELL_WIDTH = 10;
const NAME_WIDTH = 28;
const PLANTED_TITLE = "Common bugs that kata planted in your solution";

/**
 * Shows what catches each wrong answer, as a table with numbered columns, or as a list if the
 * terminal is too narrow.
 */
export function matrixText(
  { kata, depth, matrix, properties, budgets, stock }: Verification,
  ctx: Pick<CliContext, "columns" | "color">,
): string {
  const names = Object.keys(matrix);
  if (names.length === 0) return "";
  const style = createStyle(ctx.color);
  const killers = [
    ...properties.map(({ id }) => id),
    ...(budgets["reference"] ?? []).map(({ id }) => `budget:${id}`),
  ].filter((id) => names.some((name) => matrix[name]?.some(({ killer }) => killer === id)));
  const title = style.bold(`What catches each mistake in ${kata}`);
  const legend =
    '"3 9/10" means that the third input of a grade catches it, and so do 9 of 10 other seeds. ' +
    "Fixed cases and budgets have no seeds." +
    (depth === "matrix"
      ? ""
      : ' Each mistake was tried only on the properties under its "Caught by"; --matrix tries them all.');
  const head = [title, wrap(legend, ctx.columns, "  "), ""];
  const isWide = 2 + NAME_WIDTH + killers.length * CELL_WIDTH <= ctx.columns;
  const body = isWide ? tableOf(matrix, killers) : linesOf(matrix, ctx.columns);
  const fates = { caught: "caught by ", survived: "survived", "does-not-apply": "waived, as " };
  const planted = stock.map(({ id, fate, why = "", isAllowed }) =>
    wrap(
      `${id}: ${isAllowed ? "waived, as no rule forbids it" : fates[fate] + why}`,
      ctx.columns,
      "  ",
      "    ",
    ),
  );
  if (planted.length > 0) body.push("", style.bold(PLANTED_TITLE), ...planted);
  return `${[...head, ...body].join("\n")}\n`;
}

function tableOf(matrix: Verification["matrix"], killers: readonly string[]): string[] {
  const key = killers.map((id, index) => `  ${String(index + 1).padStart(2)} ${id}`);
  const header = `  ${"".padEnd(NAME_WIDTH)}${killers.map((_, i) => String(i + 1).padStart(CELL_WIDTH)).join("")}`;
  const rows = Object.entries(matrix).map(([name, kills]) => {
    const cells = killers.map((id) =>
      cellOf(kills.find(({ killer }) => killer === id)).padStart(CELL_WIDTH),
    );
    return `  ${name
      .replace("wrong/", "")
      .slice(0, NAME_WIDTH - 1)
      .padEnd(NAME_WIDTH)}${cells.join("")}`;
  });
  return [...key, "", header, ...rows];
}

function linesOf(matrix: Verification["matrix"], columns: number): string[] {
  return Object.entries(matrix).flatMap(([name, kills]) => {
    const list = kills.map((kill) => `${kill.killer} (${cellOf(kill)})`).join(", ");
    return [`  ${name.replace("wrong/", "")}`, wrap(list || "nothing", columns, "    ")];
  });
}

function cellOf(kill: Kill | undefined): string {
  if (kill === undefined) return "·";
  if (kill.run === undefined) return kill.killer.startsWith("budget:") ? "over" : "hang";
  const seeds = kill.seeds === undefined ? "" : ` ${kill.seeds.broken}/${kill.seeds.of}`;
  return `${kill.run}${seeds}`;
}
