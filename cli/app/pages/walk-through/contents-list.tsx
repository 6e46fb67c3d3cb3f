import { type ReactElement, type ReactNode, useState } from "react";
import { Link } from "wouter";
import { Button } from "../../../ui/parts/button.tsx";
import { keptFix } from "../../../ui/walk-through/outcome-words.ts";
import { isStageDone } from "../../../ui/walk-through/progress.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { Dialog } from "../../controls/dialog.tsx";
import { Icon } from "../../controls/icon.tsx";
import type { AnswerProps } from "./answer-props.ts";
import { BOARD, type ChapterEntry, chaptersOf, type Entry, START } from "./contents.ts";
import type { Learner } from "./use-learner.ts";

interface Props extends AnswerProps {
  /** The ID of the entry that is open. */
  readonly current: string;
}

/** The table of contents. */
export function ContentsList(props: Props & { readonly onLeave?: () => void }): ReactElement {
  const { answer, learner, current, onLeave } = props;
  const chapters = chaptersOf(answer.walkThrough);
  const item = ({ id, title }: Entry, sign?: ReactNode): ReactElement => (
    <li key={id}>
      <Link
        href={ADDRESS.answerPart(answer.slug, id)}
        aria-current={id === current ? "page" : undefined}
        onClick={() => onLeave?.()}
      >
        {sign}
        {title}
      </Link>
    </li>
  );
  return (
    <nav className="walk-contents" aria-label="Contents">
      {chapters.length > 0 && (
        <>
          <p>Walk-through</p>
          <ol>{chapters.map((it) => item(it, <ChapterSign entry={it} learner={learner} />))}</ol>
        </>
      )}
      <p>Our whole answer</p>
      <ol>{[BOARD, ...answer.sections].map((it) => item(it))}</ol>
      {learner.lastOpened !== undefined && chapters.length > 0 && (
        <ButtonLink
          size="small"
          href={ADDRESS.answerPart(answer.slug, START)}
          onClick={() => {
            learner.restart();
            onLeave?.();
          }}
        >
          Start the walk-through again
        </ButtonLink>
      )}
    </nav>
  );
}

/** Opens the table of contents over the page. */
export function ContentsButton(props: Props): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      <Button size="small" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <span aria-hidden="true">☰ </span>Contents
      </Button>
      {isOpen && (
        <Dialog title={props.answer.page.system.title} isDrawer onClose={close}>
          <ContentsList {...props} onLeave={close} />
        </Dialog>
      )}
    </>
  );
}

/** A stage's number, or a tick once it is done. The start and the ending have a dot. */
export function ChapterSign({
  entry: { id, stage },
  learner,
}: {
  readonly entry: ChapterEntry;
  readonly learner: Learner;
}): ReactElement {
  if (stage === undefined) return <span className="walk-sign dot" />;
  return isStageDone(learner.stages.get(stage.id), keptFix(stage)?.id) ? (
    <span className="walk-sign done" role="img" aria-label={`Stage ${id}, done:`}>
      <Icon name="check" />
    </span>
  ) : (
    <span className="walk-sign">{id}</span>
  );
}
