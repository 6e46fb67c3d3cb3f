import type { ReactElement, ReactNode } from "react";
import { useLocation } from "wouter";
import { type Session, termsOf } from "../../../../../graders/rounds/index.ts";
import { Button } from "../../../../ui/parts/button.tsx";
import { Card } from "../../../../ui/parts/card.tsx";
import { PageHeader } from "../../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import { download } from "../../../controls/download.ts";
import { ErrorNotice } from "../../../controls/error-notice.tsx";
import { useAction, useData } from "../../../data/use-workspace.ts";
import { messageText } from "../../../friend/messages/message-text.ts";
import { SendBox } from "../../../friend/messages/send-box.tsx";
import { useSite } from "./use-site.ts";

interface Props {
  readonly id: string;
  readonly session: Session;
  readonly begin: () => void;
  readonly children: ReactNode;
}

/** The three setup steps of a mock interview with a friend. Nothing here shows an answer. */
export function Invitation({ id, session, begin, children }: Props): ReactElement {
  const { system, setup } = session;
  const terms = termsOf(setup);
  const site = useSite();
  const link = useData(["invitation", id], async () =>
    site === undefined ? null : await messageText({ kind: "invitation", round: terms }, site),
  );
  const name = `interview-${system.slug}-${setup.seed}.html`;
  const save = useAction(async ({ friend }) =>
    download(name, await friend.guideFile(terms), "text/html"),
  );
  const [, navigate] = useLocation();
  const cancel = useAction(async ({ rounds }) => {
    navigate(ADDRESS.newRound(system.slug, "friend"));
    await rounds.drop({ id });
  });
  return (
    <div className="page narrow designs-page">
      <title>{`Invite a friend: ${system.title} · kata`}</title>
      <PageHeader
        title="Invite your friend"
        lead={`${system.title}, ${setup.level}, ${setup.minutes} minutes, interview ${setup.seed}. The clock has not started, so you can come back to this page later.`}
      />
      <ol className="invitation-steps">
        <Card as="li">
          <h2>{link === null ? "Send them one file" : "Send them this link"}</h2>
          <p>
            It tells them what to say, and has the answers, so{" "}
            <strong>do not open it yourself</strong>. They install nothing, and need not know the
            problem.
          </p>
          {link === null ? (
            <Button variant="primary" onClick={() => save.mutate()}>
              Download the file
            </Button>
          ) : (
            <>
              <SendBox
                label="The link for your friend"
                text={`Will you interview me? This page tells you what to say: ${link}`}
              />
              <Button variant="link" onClick={() => save.mutate()}>
                Download it as a file instead
              </Button>
            </>
          )}
          <p role="status" className="soft">
            {save.isPending && "Preparing the file…"}
            {save.isSuccess &&
              `Saved as ${name}. Attach it to an email or a chat. It opens in a browser, without a network. If their phone only previews it as text, they should open it on a computer.`}
          </p>
          <ErrorNotice error={save.error} />
        </Card>
        <Card as="li">
          <h2>Call them, and share your screen</h2>
          <p>Or sit side by side. Give them two minutes to read their briefing.</p>
        </Card>
        <Card as="li">
          <h2>Start together</h2>
          <p>
            When they press <strong>Start the interview</strong>, start your clock. You talk to
            them, and draw on the board. kata only asks what a step does, and shows no findings
            until the report.
          </p>
          <Button variant="primary" onClick={begin}>
            Start my clock
          </Button>
          {children}
        </Card>
      </ol>
      <Button variant="link" onClick={() => cancel.mutate()}>
        Cancel this interview
      </Button>
      <ErrorNotice error={cancel.error} />
    </div>
  );
}
