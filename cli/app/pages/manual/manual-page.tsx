import { type ReactElement, useEffect } from "react";
import { Link } from "wouter";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { MANUAL_INDEX } from "../../../workspace/api/manual.ts";
import { goToSection } from "../../controls/go-to-section.ts";
import { NotFound } from "../../controls/not-found.tsx";
import { useData } from "../../data/use-workspace.ts";
import { Contents } from "../lessons/contents.tsx";

interface Props {
  readonly name: string;
  /** The anchor of a heading. */
  readonly section: string | undefined;
}

/** A page of the manual, laid out like a lesson. */
export function ManualPage({ name, section }: Props): ReactElement {
  const page = useData(["manual", name], ({ manual }) => manual.read({ name }));
  useEffect(() => {
    if (section !== undefined) goToSection(section);
  }, [section]);
  if (page === null) return <NotFound />;
  return (
    <div className="page lesson-page manual-page">
      <title>{`${page.title} · kata`}</title>
      <PageHeader
        title={page.title}
        context={name !== MANUAL_INDEX && <Link href={ADDRESS.manual}>The manual</Link>}
      />
      {page.sections.length > 0 && (
        <Contents
          label="On this page"
          sections={page.sections}
          addressOf={(id) => ADDRESS.manualPage(name, id)}
        />
      )}
      <article className="reading">
        <Markdown document={page.document} />
      </article>
    </div>
  );
}
