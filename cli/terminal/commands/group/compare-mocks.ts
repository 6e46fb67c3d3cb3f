import { withoutControls } from "../../../../graders/model/index.ts";
import type { Share, SharedMock } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { roundPointsText } from "../../../ui/progress/round-points.ts";
import { formatTable } from "../../../ui/text/format-table.ts";
import { createStyle } from "../../../ui/text/style.ts";

/** The members who did the same round: same format and task, and for a repair the same mistakes. */
export interface MockComparison {
  readonly title: string;
  readonly standings: readonly (SharedMock & { readonly member: string; readonly place: number })[];
}

/**
 * Ranks each member's first try at a round by points, then correctness, then the points of the first design, then
 * hints, then minutes. Later tries do not count, because the task is already known.
 */
export function compareMocks(shares: readonly Share[], task?: string): MockComparison[] {
  const all = shares.flatMap(({ as: member, mocks = [] }) =>
    mocks
      .filter(
        (mock, at) =>
          mock.kata === (task ?? mock.kata) &&
          mocks.findIndex((it) => titleOf(it) === titleOf(mock)) === at,
      )
      .map((mock) => ({ ...mock, member })),
  );
  return [...new Set(all.map(titleOf))].toSorted().map((title) => {
    const rounds = all.filter((mock) => titleOf(mock) === title).toSorted(byResult);
    const placeOf = (mock: SharedMock): number =>
      1 + rounds.filter((it) => byResult(it, mock) < 0).length;
    return { title, standings: rounds.map((mock) => ({ ...mock, place: placeOf(mock) })) };
  });
}

export function mocksText(
  mocks: readonly MockComparison[],
  { columns, color }: CliContext,
): string {
  const style = createStyle(color);
  return mocks
    .map(({ title, standings }) => {
      const hasFirst = standings.some(({ firstPoints }) => firstPoints !== undefined);
      const rows = standings.map(
        ({ place, member, points, isIncorrect, firstPoints, hints, minutes, plannedMinutes }) => [
          `${place}`,
          withoutControls(member),
          roundPointsText({ points, isIncorrect }),
          ...(hasFirst ? [`${firstPoints ?? "-"}`] : []),
          `${hints}`,
          `${minutes} of ${plannedMinutes}`,
        ],
      );
      const table = formatTable(
        [["", "member", "points", ...(hasFirst ? ["first design"] : []), "hints", "min"], ...rows],
        ["right", "left", "right", "right", "right", "right"],
        columns,
        style,
      );
      return `${style.bold(`Mock ${title}`)}\n${table}\n\n`;
    })
    .join("");
}

function titleOf({ format, kata, seed, edition, isScaling }: SharedMock): string {
  // Its points mean something else than those of a system that is built level by level.
  if (isScaling === true) return `scaling round: ${kata}`;
  // Points are comparable only within one edition of the rules.
  const variant = [
    seed !== undefined && `seed ${seed}`,
    edition !== undefined && `edition ${edition}`,
  ];
  return [`${format} round: ${kata}`, ...variant].filter(Boolean).join(", ");
}

function byResult(a: SharedMock, b: SharedMock): number {
  return (
    b.points - a.points ||
    Number(a.isIncorrect ?? false) - Number(b.isIncorrect ?? false) ||
    (b.firstPoints ?? 0) - (a.firstPoints ?? 0) ||
    a.hints - b.hints ||
    a.minutes - b.minutes
  );
}
