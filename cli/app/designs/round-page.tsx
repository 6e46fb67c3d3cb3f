import type { ReactElement } from "react";
import { useData } from "../data/use-workspace.ts";
import { EndedRound } from "./ended-round.tsx";
import { RunningRound } from "./running-round.tsx";

export function RoundPage({ id }: { readonly id: string }): ReactElement {
  const round = useData(["round", id], ({ rounds }) => rounds.read({ id }));
  return round.state === "open" ? <RunningRound round={round} /> : <EndedRound round={round} />;
}
