import type { ReactElement } from "react";
import { Link } from "wouter";
import { readBoard } from "../../../../graders/designs/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { SaveStatus } from "../../controls/save-status.tsx";
import { useSyncedFile } from "../../data/use-synced-file.ts";
import { WhiteboardView } from "../../whiteboard/whiteboard-view.tsx";
import { AnswerLink } from "./answer-link.tsx";
import { CourseFlawsLink } from "./course-flaws-link.tsx";
import { ShareButton } from "./share-button.tsx";
import { UnusableSheet, whyUnusable } from "./unusable-sheet.tsx";
import { useFileSheet } from "./use-file-sheet.ts";
import { useFirstDesign } from "./use-first-design.ts";
import { useSystem } from "./use-system.ts";

/** The user's own design of a system. */
export function BoardPage({ slug }: { readonly slug: string }): ReactElement {
  const page = useSystem(slug);
  const file = useSyncedFile(`worksheets/${page.file}`, page.markdown);
  const sheet = useFileSheet(file);
  useFirstDesign(slug, sheet.text, page.markdown);
  const startOver = (): void => void file.startOver(page.markdown);
  const why = whyUnusable(sheet.text, slug);
  if (why !== undefined) return <UnusableSheet file={file} why={why} startOver={startOver} />;
  const isBlank = sheet.text === page.markdown;
  const isDrawn = readBoard(sheet.text).diagrams.some(({ steps }) => steps.length > 0);
  return (
    <WhiteboardView page={page} sheet={sheet} hasLessons>
      <title>{`${page.system.title} · kata`}</title>
      <SaveStatus file={file} />
      <div className="commands">
        {!isBlank && (
          <button
            type="button"
            title="Clears the board. Undo brings your design back."
            onClick={startOver}
          >
            Start over
          </button>
        )}
        {!isBlank && <ShareButton sheet={sheet.text} />}
        {isDrawn && (
          <Link className="button" href={ADDRESS.compareDesigns(slug)}>
            Compare with ours
          </Link>
        )}
        <AnswerLink slug={slug} />
        <Link className="button" href={ADDRESS.newRound(slug)}>
          Mock interview
        </Link>
        <CourseFlawsLink slug={slug} />
      </div>
    </WhiteboardView>
  );
}
