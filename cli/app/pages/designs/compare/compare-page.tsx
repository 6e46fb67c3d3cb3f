import { type ReactElement, useMemo, useSyncExternalStore } from "react";
import { readBoard } from "../../../../../graders/designs/index.ts";
import { EmptyState } from "../../../../ui/parts/empty-state.tsx";
import { PageHeader } from "../../../../ui/parts/page-header.tsx";
import type { PageData } from "../../../../ui/worksheet/page-data.ts";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../../controls/button-link.tsx";
import { PlanLink } from "../../../controls/plan-link.tsx";
import { useSyncedFile } from "../../../data/use-synced-file.ts";
import { useData } from "../../../data/use-workspace.ts";
import { useAnswerSeen } from "../../walk-through/use-answer-seen.ts";
import { useSystem } from "../use-system.ts";
import { compareWithOurs, type Obstacle } from "./compare-with-ours.ts";
import { SideBySide } from "./side-by-side.tsx";

const OBSTACLES: Readonly<Record<Obstacle, string>> = {
  unusable:
    "kata cannot read your file as a design for this problem. Go back to your design to see why, and to correct it or start over.",
  blank:
    "You have not drawn a request yet. Go back to your design and draw one: that is enough to start comparing. If you do not know where to begin, see our answer.",
};

/** The user's design beside ours. It only reads the user's file. */
export function ComparePage({ slug }: { readonly slug: string }): ReactElement {
  const page = useSystem(slug);
  const { text, address, isFromRound } = useOwnSheet(slug, page);
  const compared = useMemo(() => compareWithOurs(page.system, text), [page, text]);
  useAnswerSeen(slug, typeof compared !== "string");
  const title = `${page.system.title}: yours and ours`;
  return (
    <div className="page wide compare-page">
      <title>{`${title} · kata`}</title>
      <PageHeader isCompact title={title}>
        <ButtonLink href={address}>
          {isFromRound ? "Back to your interview" : "Back to your design"}
        </ButtonLink>
        <ButtonLink href={ADDRESS.ourDesign(slug)}>See our answer</ButtonLink>
        <PlanLink />
      </PageHeader>
      {typeof compared === "string" ? (
        <EmptyState title="Nothing to compare yet">{OBSTACLES[compared]}</EmptyState>
      ) : (
        <>
          <p className="soft">
            {isFromRound && "Your design is the one from your latest mock interview. "}
            Our design is sized for your assumptions, and judged by the same rules as yours.
          </p>
          <SideBySide
            page={page}
            boardAddress={isFromRound ? undefined : address}
            texts={compared.texts}
            comparison={compared.comparison}
          />
        </>
      )}
    </div>
  );
}

interface OwnSheet {
  readonly text: string;
  /** The address of the page on which the design was drawn. */
  readonly address: string;
  readonly isFromRound: boolean;
}

/** The user's design for a problem: from their own board, or from their latest mock interview if the board is empty. */
export function useOwnSheet(slug: string, page: PageData): OwnSheet {
  const file = useSyncedFile(`worksheets/${page.file}`, page.markdown);
  const text = useSyncExternalStore(file.subscribe, () => file.state.text);
  const ofRound = useData(["latest round's sheet", slug], async ({ rounds, files }) => {
    const id = (await rounds.overview()).past.find(({ system }) => system === slug)?.id;
    const sheet = id && (await files.read({ path: `mocks/${id}/worksheet.md` }));
    return id && sheet ? { text: sheet, address: ADDRESS.round(id), isFromRound: true } : null;
  });
  const isDrawn = readBoard(text).diagrams.some(({ steps }) => steps.length > 0);
  return isDrawn || ofRound === null
    ? { text, address: ADDRESS.design(slug), isFromRound: false }
    : ofRound;
}
