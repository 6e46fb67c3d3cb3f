import { worthOf } from "../../../../graders/katas/index.ts";
import { budgetRatio } from "../../../../graders/records/index.ts";
import { type Comparison, minutesOf, type Regrade } from "../../../../graders/study/index.ts";
import { renderPage } from "../../../ui/page/render-page.ts";
import type { MockComparison } from "./compare-mocks.ts";

/** A group's leaderboard as a self-contained page. Everything in it is escaped. */
export function boardHtml(
  { members, katas }: Comparison,
  regraded: readonly Regrade[] | undefined,
  mocks: readonly MockComparison[] = [],
): string {
  const rows = members.map((member) => ({
    member,
    cells: katas.map(({ kata, standings }) => {
      const standing = standings.find((one) => one.member === member);
      if (standing === undefined) return { text: "", kind: "none" };
      const { place, grade, solved, doubt } = standing;
      const regrade = regraded?.find((one) => one.member === member && one.kata === kata);
      const kind = place === undefined ? "other" : solved ? "solved" : "ranked";
      const unranked = grade.inBrowser ? "in a browser, not ranked" : "another spec";
      return {
        text: `${solved ? "solved " : ""}${grade.points}`,
        place: place === undefined ? unranked : `place ${place}`,
        kind,
        doubt: regrade?.differs ?? doubt,
      };
    }),
  }));
  const details = katas.map(({ kata, specHash, standings }) => {
    const same = standings.filter(({ place }) => place !== undefined);
    const [first] = same;
    return {
      kata,
      specHash,
      bars: same.map(({ member, grade }) => {
        const ratio = budgetRatio(grade.budgets);
        const minutes = minutesOf(grade) === undefined ? "" : `, ${minutesOf(grade)} min`;
        const times = Number.isFinite(ratio) ? `, ${ratio.toFixed(2)}x` : "";
        const cost =
          grade.cost === undefined ? "" : `, $${grade.cost.toFixed(4)} a million requests`;
        const facts = `${grade.points} points${times}${cost}, hints ${grade.hints}${minutes}`;
        return { member, points: grade.points, facts };
      }),
      members: same.map(({ member }) => member),
      properties: (first?.grade.properties ?? []).map(({ id, points }, _, all) => ({
        id,
        points: worthOf({ points }, all).toFixed(1),
        held: same.map(({ grade }) => grade.properties.find((one) => one.id === id)?.held === true),
      })),
    };
  });
  const names = katas.map(({ kata }) => kata);
  return renderPage("group/board.html.hbs", {
    katas: names,
    rows,
    details,
    mocks,
    count: members.length,
  });
}
