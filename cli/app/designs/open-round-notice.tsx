import type { ReactElement } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import type { RoundsOverview } from "../../workspace/api/rounds.ts";
import { ErrorNotice } from "../controls/error-notice.tsx";
import { useAction } from "../data/use-workspace.ts";

export function OpenRoundNotice({
  open: { id, format, task },
}: {
  readonly open: NonNullable<RoundsOverview["open"]>;
}): ReactElement {
  const drop = useAction(({ rounds }) => rounds.drop({ id }));
  return (
    <div className="notice">
      <p>
        Your {format} interview on <strong>{task}</strong> is still under way.
        {format !== "design" && (
          <>
            {" "}
            To finish it, run <code>kata mock --done</code>.
          </>
        )}
      </p>
      {format === "design" && (
        <Link className="button primary" href={ADDRESS.round(id)}>
          Continue the interview
        </Link>
      )}
      <button
        type="button"
        onClick={() =>
          confirm("Abandon this round? Its files stay, but it gets no score.") && drop.mutate()
        }
      >
        Abandon it
      </button>
      <ErrorNotice error={drop.error} />
    </div>
  );
}
