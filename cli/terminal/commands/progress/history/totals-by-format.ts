import { FORMATS, mocksOf, type Records } from "../../../../../graders/records/index.ts";
import type { CardReview } from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { formatTable } from "../../../../ui/text/format-table.ts";
import { createStyle } from "../../../../ui/text/style.ts";

/** The totals for one practice format. */
export interface FormatTotals {
  readonly format: string;
  /** Finished rounds. For cards, the number of days with a review. */
  readonly rounds: number;
  readonly minutes: number;
  /** The points of the last round; null for cards. */
  readonly lastPoints: number | null;
}

/** Mock rounds by format, all repairs, and cards; formats that were never practiced are left out. */
export function totalsByFormat(records: Records, reviews: readonly CardReview[]): FormatTotals[] {
  const repairs = records.all
    .flatMap((it) => it.repairs)
    .toSorted((a, b) => a.at.localeCompare(b.at));
  const rows = FORMATS.map((format): FormatTotals => {
    const rounds =
      format === "repair" ? repairs : mocksOf(records).filter((mock) => mock.format === format);
    return {
      format,
      rounds: rounds.length,
      minutes: sum(rounds.map(({ minutes }) => minutes)),
      lastPoints: rounds.at(-1)?.points ?? null,
    };
  });
  const days = new Set(reviews.map(({ at }) => at.toDateString())).size;
  const cards = {
    format: "cards",
    rounds: days,
    minutes: Math.round(sum(reviews.map(({ seconds }) => seconds)) / 60),
    lastPoints: null,
  };
  return [...rows, cards].filter(({ rounds }) => rounds > 0);
}

export function formatsText(
  formats: readonly FormatTotals[],
  { columns, color }: CliContext,
): string {
  const rows = formats.map(({ format, rounds, minutes, lastPoints }) =>
    [format, rounds, minutes, lastPoints ?? "-"].map(String),
  );
  const head = ["format", "rounds", "minutes", "last points"];
  return formatTable(
    [head, ...rows],
    ["left", "right", "right", "right"],
    columns,
    createStyle(color),
  );
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, it) => total + it, 0);
}
