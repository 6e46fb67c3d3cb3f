import { type ReactElement, useMemo, useState } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { pageOfCommand } from "../../../workspace/api/command-page.ts";
import type { StoredRound } from "../../../workspace/api/rounds.ts";
import { useData } from "../../data/use-workspace.ts";
import { LiveRound } from "../../whiteboard/interview/live-round.ts";
import { RoundReport } from "../../whiteboard/interview/round-report.tsx";
import { useSheet } from "../../whiteboard/state/use-sheet.ts";
import { WhiteboardView } from "../../whiteboard/whiteboard-view.tsx";
import { ShareButton } from "./share-button.tsx";
import { useSystem } from "./use-system.ts";

const OUTCOMES = {
  open: "This interview is still under way.",
  recorded: "This interview counts as done. You can find it again under Progress.",
  empty:
    "This interview does not count as done: it ended before you traced a request on the board.",
  dropped: "You abandoned this interview, so it is not in your history.",
} as const;

/** A round's report, and its design under load. */
export function EndedRound({
  round: { events, sheetPath, state },
}: {
  readonly round: StoredRound;
}): ReactElement {
  const { system } = events[0].setup;
  const page = useSystem(system);
  const stored = useData(["round sheet", sheetPath], ({ files }) =>
    files.read({ path: sheetPath }),
  );
  const { session } = useMemo(() => new LiveRound(page.system, events, () => {}), [page, events]);
  const handedIn = session.snapshots.get("final") ?? stored ?? page.markdown;
  const sheet = useSheet(handedIn);
  const [isOnBoard, setOnBoard] = useState(false);
  const title = <title>{`Your mock interview: ${page.system.title} · kata`}</title>;
  if (isOnBoard)
    return (
      <WhiteboardView page={page} sheet={sheet}>
        {title}
        <span className="save-status">The interview is over, so changes here are not saved.</span>
        <ShareButton sheet={sheet.text} />
        <button type="button" onClick={() => setOnBoard(false)}>
          Back to the report
        </button>
      </WhiteboardView>
    );
  return (
    <div className="page designs-page">
      {title}
      <h1>Your mock interview: {page.system.title}</h1>
      <div className="notice" data-tone={state === "recorded" ? "good" : "warn"}>
        <p>{OUTCOMES[state]}</p>
        <button type="button" onClick={() => setOnBoard(true)}>
          See your design under load
        </button>
        <Link className="button" href={ADDRESS.ourDesign(system)}>
          See our answer
        </Link>
        <Link className="button primary" href={ADDRESS.today}>
          Back to Today
        </Link>
      </div>
      <RoundReport session={session} sheet={handedIn} renderCode={commandLink} />
    </div>
  );
}

function commandLink(command: string): ReactElement | undefined {
  const page = pageOfCommand(command);
  return page && <Link href={page.address}>{page.label}</Link>;
}
