import type { ReactElement } from "react";
import { plural } from "../../../../graders/model/index.ts";
import { focusText } from "../../../ui/drill-words.ts";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { useData } from "../../data/use-workspace.ts";

/** Offers today's mixed session, or says that it is done. */
export function TodayTile(): ReactElement | null {
  const session = useData(["drill-session", {}], ({ drills }) => drills.session({}));
  if (session === null) return null;
  const { fullSets, begun, next, minutesLeft } = session;
  if (fullSets > 0)
    return (
      <Card as="section" padding="roomy" className="drills-today" tone="good">
        <h2>Today’s drills are done</h2>
        <p>Tomorrow brings a new mix.</p>
        <ButtonLink size="large" href={ADDRESS.todaysDrills}>
          Do more
        </ButtonLink>
      </Card>
    );
  const drills = `${next.length} ${plural(next.length, "drill")}`;
  return (
    <Card as="section" padding="roomy" className="drills-today" tone="strong">
      <h2>Today’s drills</h2>
      <p>
        {begun.length === 0
          ? `You have ${drills}, about ${minutesLeft} minutes.`
          : `You have ${drills} left, about ${minutesLeft} minutes.`}{" "}
        {focusText(session)}
      </p>
      <ButtonLink size="large" variant="primary" href={ADDRESS.todaysDrills}>
        {begun.length === 0 ? "Start" : "Continue"}
      </ButtonLink>
    </Card>
  );
}
