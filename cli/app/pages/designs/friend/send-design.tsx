import { useMutation } from "@tanstack/react-query";
import { type ReactElement } from "react";
import { ownLines, type Session, termsOf } from "../../../../../graders/rounds/index.ts";
import { Button } from "../../../../ui/parts/button.tsx";
import { Dialog } from "../../../controls/dialog.tsx";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { messageText } from "../../../friend/messages/message-text.ts";
import { SendBox } from "../../../friend/messages/send-box.tsx";
import { useSite } from "./use-site.ts";

interface Props {
  readonly session: Session;
  readonly sheet: string;
  readonly blank: string;
}

export function SendDesign({ session, sheet, blank }: Props): ReactElement {
  const site = useSite();
  const message = useMutation({
    async mutationFn() {
      const packed = await messageText(
        {
          kind: "design",
          round: termsOf(session.setup),
          sheet: ownLines(sheet, blank),
          isTwisted: session.twist !== undefined,
        },
        site,
      );
      return site === undefined
        ? `My design. Paste this whole message into your page, under "Their design".\n${packed}`
        : `My design. Open this link, or paste it into your page, under "Their design".\n${packed}`;
    },
  });
  return (
    <>
      <Button variant="primary" onClick={() => message.mutate()}>
        Send my design
      </Button>
      {(message.isSuccess || message.isError) && (
        <Dialog title="Send my design" onClose={message.reset}>
          <ErrorNotice error={message.error} />
          {message.data !== undefined && (
            <>
              <p>
                Send this message to your friend. They then see your board, and get questions about
                it. After a change, send it again.
              </p>
              <SendBox label="Your design, as a message" text={message.data} copiesAtOnce />
            </>
          )}
        </Dialog>
      )}
    </>
  );
}
