import type { ReactElement } from "react";
import { Banner } from "../../../ui/parts/banner.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { RoundsOverview } from "../../../workspace/api/rounds.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { ConfirmButton } from "../../controls/confirm-button.tsx";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction } from "../../data/use-workspace.ts";

export function OpenRoundNotice({
  open: { id, format, task, title, isScaling = false },
}: {
  readonly open: NonNullable<RoundsOverview["open"]>;
}): ReactElement {
  const drop = useAction(({ rounds }) => rounds.drop({ id }));
  const hasPage = format === "design" || isScaling;
  return (
    <Banner>
      <p>
        Your {format} interview on <strong>{title}</strong> is still under way.
        {!hasPage && (
          <>
            {" "}
            To finish it, run <code>kata mock --done</code>.
          </>
        )}
      </p>
      {hasPage && (
        <ButtonLink variant="primary" href={isScaling ? ADDRESS.scaling(task) : ADDRESS.round(id)}>
          Continue the interview
        </ButtonLink>
      )}
      <ConfirmButton
        question="Abandon this interview?"
        consequence="Its files stay, but it gets no score."
        action="Abandon the interview"
        onConfirm={() => drop.mutate()}
      >
        Abandon it
      </ConfirmButton>
      <ErrorNotice error={drop.error} />
    </Banner>
  );
}
