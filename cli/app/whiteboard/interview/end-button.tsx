import type { ReactElement } from "react";
import { ConfirmButton } from "../../controls/confirm-button.tsx";

export function EndButton({ onEnd }: { readonly onEnd: () => void }): ReactElement {
  return (
    <ConfirmButton
      size="small"
      question="End the interview?"
      consequence="You get your report, and cannot go on with this interview."
      action="End the interview"
      onConfirm={onEnd}
    >
      End
    </ConfirmButton>
  );
}
