import type { ReactElement } from "react";
import { EmptyState } from "../../../ui/parts/empty-state.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../controls/button-link.tsx";

/** Where a link in the user's progress leads once its drill is gone. */
export function RemovedDrill({ title }: { readonly title: string }): ReactElement {
  const toDrills = (
    <ButtonLink variant="primary" href={ADDRESS.drills}>
      All drills
    </ButtonLink>
  );
  return (
    <div className="page">
      <title>Removed drill · kata</title>
      <EmptyState title="This drill has been removed" titleAs="h1" actions={toDrills}>
        Your answer to “{title}” still counts toward your progress.
      </EmptyState>
    </div>
  );
}
