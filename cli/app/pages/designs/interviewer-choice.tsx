import { type ReactElement, type ReactNode, useState } from "react";
import { Link, useLocation } from "wouter";
import type { Level } from "../../../../graders/rounds/index.ts";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ChoiceGroup } from "../../controls/choice-group.tsx";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction, useWorkspace } from "../../data/use-workspace.ts";
import { ModelNotice } from "../../model/model-notice.tsx";
import { useModel } from "../../model/use-model.ts";
import {
  type Choices,
  KataRound,
  RoundChoices,
} from "../../whiteboard/interview/round-choices.tsx";

const INTERVIEWERS = [
  { value: "model", label: "Your model", hint: "Chat here, and it draws." },
  { value: "kata", label: "kata", hint: "It tests your design." },
  { value: "friend", label: "A friend", hint: "Closest to the real thing." },
  { value: "assistant", label: "Your AI assistant", hint: "You talk, it draws." },
] as const;

interface Props {
  readonly slug: string;
  readonly title: string;
  /** The interviewer that the address names, if any. */
  readonly wanted: string | undefined;
  readonly suggestedLevel: Level;
  /** More choices, before the level. */
  readonly children?: ReactNode;
}

/** Starts a mock interview with the interviewer that the user chooses. */
export function InterviewerChoice(props: Props): ReactElement {
  const { slug, title, wanted, suggestedLevel, children } = props;
  const hasModel = useModel() !== null;
  const canConnect = useWorkspace().model !== undefined && !hasModel;
  const options = INTERVIEWERS.filter(({ value }) => value !== "model" || hasModel);
  const [interviewer, setInterviewer] = useState(
    options.find(({ value }) => value === wanted)?.value ?? (hasModel ? "model" : "kata"),
  );
  const [, navigate] = useLocation();
  const start = useAction(async ({ rounds, model }, choices: Choices) => {
    const role = interviewer === "friend" ? "friend" : "solo";
    const setup = { ...choices, system: slug };
    const { id } = await (interviewer === "model" && model !== undefined
      ? model.startInterview(setup)
      : rounds.start({ ...setup, role }));
    navigate(ADDRESS.round(id));
  });
  return (
    <Card padding="roomy" className="interviewer-choice">
      <ChoiceGroup
        question={{ text: "Who interviews you?", options }}
        value={interviewer}
        onChange={setInterviewer}
      />
      {interviewer === "model" && (
        <>
          <p>kata scores the design. Waiting costs no time.</p>
          <ModelNotice sends="Your messages and board" />
        </>
      )}
      {interviewer === "kata" && <KataRound />}
      {interviewer === "friend" && (
        <p>
          Your friend gets a page that tells them what to say, with our numbers and answers, so they
          need not know the problem. You share your screen, and draw. At the end, they send you
          their feedback. To be the interviewer yourself,{" "}
          <Link href={ADDRESS.interview()}>interview a friend</Link>.
        </p>
      )}
      {interviewer === "assistant" ? (
        <AssistantSteps title={title} level={suggestedLevel} />
      ) : (
        <RoundChoices
          suggestedLevel={suggestedLevel}
          start={start.mutate}
          action={interviewer === "friend" ? "Invite a friend" : "Start the interview"}
        >
          {children}
        </RoundChoices>
      )}
      {canConnect && interviewer === "assistant" && (
        <p>
          Or chat beside the board: <Link href={ADDRESS.model}>connect your own model</Link>.
        </p>
      )}
      <ErrorNotice error={start.error} />
    </Card>
  );
}

function AssistantSteps({
  title,
  level,
}: {
  readonly title: string;
  readonly level: Level;
}): ReactElement {
  const isSite = useWorkspace().storage !== undefined;
  return (
    <>
      {isSite && <p>An assistant cannot reach this site, so it needs kata on your computer.</p>}
      <ol>
        <li>
          Connect your assistant once: <code>kata mcp --help</code> prints its settings.
        </li>
        <li>
          Tell it:{" "}
          <q>
            Interview me with kata on {title}, as a {level} candidate.
          </q>
        </li>
        <li>
          Keep <code>kata open</code> beside the chat, and open the mock interview from Today.
        </li>
      </ol>
      <Link href={ADDRESS.manualPage("guide/assistant")}>Practicing with your assistant</Link>
    </>
  );
}
