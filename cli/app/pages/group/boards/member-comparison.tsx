import { type ReactElement, useMemo } from "react";
import { compareDesigns } from "../../../../../graders/designs/index.ts";
import { EmptyState } from "../../../../ui/parts/empty-state.tsx";
import { PageHeader } from "../../../../ui/parts/page-header.tsx";
import type { PageData } from "../../../../ui/worksheet/page-data.ts";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../../controls/button-link.tsx";
import { withCode } from "../../../whiteboard/findings/findings.tsx";
import { SideBySide } from "../../designs/compare/side-by-side.tsx";
import type { Column } from "./column.ts";

interface Props {
  readonly page: PageData;
  readonly own: Column;
  readonly other: Column;
}

/** What differs between the user's design and one member's. */
export function MemberComparison({ page, own, other }: Props): ReactElement {
  const { slug, title } = page.system;
  const [yours, theirs] = [own.design, other.design];
  const comparison = useMemo(
    () =>
      yours && theirs
        ? compareDesigns(yours.subject, [yours.worksheet, theirs.worksheet])
        : undefined,
    [yours, theirs],
  );
  return (
    <div className="page wide compare-page">
      <title>{`${title}: yours and ${other.name} · kata`}</title>
      <PageHeader
        isCompact
        title={
          <>
            {title}: you and <bdi>{other.name}</bdi>
          </>
        }
      >
        <ButtonLink href={ADDRESS.groupDesigns(slug)}>Back to all designs</ButtonLink>
      </PageHeader>
      {comparison === undefined ? (
        <EmptyState title="Nothing to compare yet">
          {withCode((own.obstacle ?? other.obstacle)?.why ?? "")}
        </EmptyState>
      ) : (
        <>
          <p className="soft">
            Both are judged by the same rules, under the problem's own assumptions. In a finding,
            “you” means the member who drew that design.{" "}
            {!comparison.gaps[1].isWhole &&
              "Not every request of the other design works yet, so only part of it is compared."}
          </p>
          <SideBySide
            page={page}
            boardAddress={ADDRESS.design(slug)}
            texts={[own.sheet, other.sheet]}
            otherName={other.name}
            comparison={comparison}
          />
        </>
      )}
    </div>
  );
}
