import type { ReactElement } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { RoundsOverview } from "../../../workspace/api/rounds.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction } from "../../data/use-workspace.ts";

export function OpenRoundNotice({
  open: { id, format, task, isScaling = false },
}: {
  readonly open: NonNullable<RoundsOverview["open"]>;
}): ReactElement {
  const drop = useAction(({ rounds }) => rounds.drop({ id }));
  const hasPage = format === "design" || isScaling;
  return (
    <div className="notice">
      <p>
        Your {format} interview on <strong>{task}</strong> is still under way.
        {!hasPage && (
          <>
            {" "}
            To finish it, run <code>kata mock --done</code>.
          </>
        )}
      </p>
      {hasPage && (
        <Link
          className="button primary"
          href={isScaling ? ADDRESS.scaling(task) : ADDRESS.round(id)}
        >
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
