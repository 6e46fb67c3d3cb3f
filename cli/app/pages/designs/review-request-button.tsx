import { useMutation } from "@tanstack/react-query";
import type { ReactElement } from "react";
import { Button } from "../../../ui/parts/button.tsx";
import type { ReviewSubject } from "../../../workspace/api/designs.ts";
import { copyText } from "../../controls/copy-text.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { SELECT_ON_FOCUS } from "../../controls/select-on-focus.ts";
import { useWorkspace } from "../../data/use-workspace.ts";

/** Copies a request for review, or shows its text if the browser refuses to copy. */
export function ReviewRequestButton(subject: ReviewSubject): ReactElement {
  const { designs } = useWorkspace();
  const { data, error, variables, mutate } = useMutation({
    mutationFn: async (wanted: ReviewSubject) => {
      const text = await designs.reviewRequest(wanted);
      return { text, isCopied: await copyText(text) };
    },
  });
  const copy = variables?.sheet === subject.sheet ? data : undefined;
  return (
    <>
      <Button
        aria-live="polite"
        title="kata cannot judge your reasoning, but an AI assistant or a friend can"
        onClick={() => mutate(subject)}
      >
        {copy?.isCopied === true ? "Copied. Paste it into an assistant" : "Copy for an AI review"}
      </Button>
      {copy?.isCopied === false && (
        <label>
          Copy this, and paste it into an assistant:{" "}
          <textarea readOnly rows={2} value={copy.text} {...SELECT_ON_FOCUS} />
        </label>
      )}
      <ErrorNotice error={error} />
    </>
  );
}
