import type { GroupComparison } from "../../../graders/study/index.ts";
import type { Ranking } from "./ranking.ts";

export function overallRanking(standings: GroupComparison["overall"]): Ranking {
  return {
    kind: "overall",
    task: "",
    title: "Overall standing",
    columns: ["done", "katas solved", "designs passed", "points", "wins"],
    rows: standings.map(({ place, member, katasSolved, designsPassed, points, wins }) => ({
      place,
      member,
      cells: [katasSolved + designsPassed, katasSolved, designsPassed, points, wins].map(String),
      tone: undefined,
    })),
    notes: [],
  };
}
