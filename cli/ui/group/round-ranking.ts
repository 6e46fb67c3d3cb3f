import type { MockComparison } from "../../../graders/study/index.ts";
import { roundPointsText } from "../progress/round-points.ts";
import type { Ranking } from "./ranking.ts";

export function roundRanking({ title, standings }: MockComparison): Ranking {
  const hasFirst = standings.some(({ firstPoints }) => firstPoints !== undefined);
  return {
    kind: "round",
    task: standings[0]?.kata ?? "",
    title: `Mock ${title}`,
    columns: ["points", ...(hasFirst ? ["first design"] : []), "hints", "minutes"],
    rows: standings.map((round) => ({
      place: round.place,
      member: round.member,
      cells: [
        roundPointsText(round),
        ...(hasFirst ? [`${round.firstPoints ?? "-"}`] : []),
        `${round.hints}`,
        `${round.minutes} of ${round.plannedMinutes}`,
      ],
      tone: undefined,
    })),
    notes: [],
  };
}
