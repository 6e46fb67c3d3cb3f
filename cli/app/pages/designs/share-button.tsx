import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useRef } from "react";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useWorkspace } from "../../data/use-workspace.ts";
import { packSheet } from "../../data/design-link.ts";

/** Only the static site has it, because nobody else can open an address of `kata open`. */
export function ShareButton({ sheet }: { readonly sheet: string }): ReactNode {
  const { storage } = useWorkspace();
  const dialog = useRef<HTMLDialogElement>(null);
  const share = useMutation({
    async mutationFn() {
      const link = `${location.origin}${location.pathname}#${ADDRESS.sharedDesign(await packSheet(sheet))}`;
      const isCopied = await navigator.clipboard.writeText(link).then(
        () => true,
        () => false,
      );
      return { link, isCopied };
    },
    onSettled: () => dialog.current?.showModal(),
  });
  if (storage === undefined) return undefined;
  return (
    <>
      <button type="button" onClick={() => share.mutate()}>
        Share
      </button>
      <dialog ref={dialog} className="share-dialog" aria-label="Share this design">
        <h2>Share this design</h2>
        <ErrorNotice error={share.error} />
        {share.data && (
          <>
            <p>
              <strong>{share.data.isCopied ? "The link is copied." : "Copy this link."}</strong>{" "}
              Whoever opens it can run your design and try to break it. The link itself holds the
              design as it is now, so nothing is uploaded, and later changes need a new link.
            </p>
            <p className="soft">
              It has {share.data.link.length.toLocaleString("en")} characters. If a chat app cuts it
              short, send it by email.
            </p>
            <input
              type="text"
              aria-label="Link"
              readOnly
              value={share.data.link}
              onFocus={({ target }) => target.select()}
            />
          </>
        )}
        <button type="button" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </dialog>
    </>
  );
}
