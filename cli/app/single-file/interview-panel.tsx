import { type ReactElement, use, useMemo, useState } from "react";
import { scoreRound, type Session } from "../../../graders/rounds/index.ts";
import { debriefOf, gradeInterview } from "../../../graders/study/index.ts";
import { Button } from "../../ui/parts/button.tsx";
import { ConfirmButton } from "../controls/confirm-button.tsx";
import { download } from "../controls/download.ts";
import { KataRound, RoundChoices } from "../whiteboard/interview/round-choices.tsx";
import { FirstPage } from "../whiteboard/report/first-page.tsx";
import { ReportDetails } from "../whiteboard/report/report-details.tsx";
import { RoundReport } from "../whiteboard/report/round-report.tsx";
import { RoundContext } from "../whiteboard/interview/use-round.ts";
import type { KeptRound } from "./use-kept-round.ts";

/** Shows the setup choices before a mock interview, and the report after it. */
export function InterviewPanel({ start, rate, close }: Omit<KeptRound, "live">): ReactElement {
  const session = use(RoundContext)?.live?.session;
  if (session === undefined)
    return (
      <>
        <KataRound />
        <RoundChoices start={start} action="Start the interview" />
      </>
    );
  if (session.isDone) return <EndedRound session={session} rate={rate} close={close} />;
  return <p>The interview is under way. Its report will be here.</p>;
}

function EndedRound({
  session,
  rate,
  close,
}: Pick<KeptRound, "rate" | "close"> & { readonly session: Session }): ReactElement {
  const [isSaved, setSaved] = useState(false);
  const debrief = useMemo(() => {
    const score = scoreRound(session, session.snapshots.get("final") ?? "");
    return debriefOf(session, gradeInterview(session, score));
  }, [session]);
  const name = `${session.setup.system}-round-${session.setup.seed}.jsonl`;
  const save = (): void => {
    download(
      name,
      session.events.map((event) => `${JSON.stringify(event)}\n`).join(""),
      "application/jsonl",
    );
    setSaved(true);
  };
  return (
    <>
      {" "}
      <div className="row">
        <Button variant="primary" onClick={save}>
          Save the interview
        </Button>
        {isSaved ? (
          <Button onClick={close}>Close the report</Button>
        ) : (
          <ConfirmButton
            question="Close the report?"
            consequence="This interview is not saved, so it will be lost."
            action="Close without saving"
            onConfirm={close}
          >
            Close the report
          </ConfirmButton>
        )}
      </div>
      <p className="soft">
        To put it into your history: <code>kata mock --resume {name}</code>
      </p>
      <RoundReport discussion={debrief.discussion} onRate={rate}>
        {(rateButton) => (
          <>
            <FirstPage debrief={debrief} rateButton={rateButton} />
            <ReportDetails parts={debrief.details} />
          </>
        )}
      </RoundReport>
    </>
  );
}
