import { type ReactElement, useEffect } from "react";
import { Link } from "wouter";
import { headingId } from "../../../ui/markdown/heading-id.ts";
import { Markdown } from "../../../ui/markdown/markdown.tsx";
import { USES_HEADING } from "../../../ui/markdown/technology-uses.ts";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import type { WholeTechnology } from "../../../workspace/api/lessons.ts";
import { goToSection } from "../../controls/go-to-section.ts";
import { NotFound } from "../../controls/not-found.tsx";
import { useData } from "../../data/use-workspace.ts";
import { Contents } from "./contents.tsx";
import { NextStep } from "./next-steps.tsx";
import { ReadMark } from "./read-mark.tsx";

const USES = { id: headingId(USES_HEADING), title: USES_HEADING };

interface Props {
  readonly name: string;
  /** The anchor of a heading. */
  readonly section: string | undefined;
}

export function TechnologyPage({ name, section }: Props): ReactElement {
  const page = useData(["technology", name], ({ lessons }) => lessons.readTechnology({ name }));
  useEffect(() => {
    if (section !== undefined) goToSection(section);
  }, [section]);
  if (page === null) return <NotFound />;
  const { next } = page;
  const [topics, sources] = [page.sections.slice(0, -1), page.sections.slice(-1)];
  return (
    <div className="page lesson-page">
      <title>{`${page.title} · kata`}</title>
      <PageHeader
        title={page.title}
        context={
          <>
            <Link href={ADDRESS.technologies}>Technologies</Link> · {page.minutes} min read
          </>
        }
      />
      <Contents
        label="On this page"
        sections={[...topics, USES, ...sources]}
        addressOf={(id) => ADDRESS.technology(name, id)}
      />
      <article className="reading">
        <Markdown document={page.introduction} />
        {topics.map(renderSection)}
        <Uses page={page} />
        <ReadMark name={page.reading} kind="page" />
        {next && (
          <div className="cards">
            <NextStep
              href={ADDRESS.technology(next.name)}
              kind={`Read on · ${next.minutes} min`}
              title={next.title}
            />
          </div>
        )}
        {sources.map(renderSection)}
      </article>
    </div>
  );
}

function Uses({ page: { uses, heldBackUses } }: { readonly page: WholeTechnology }): ReactElement {
  return (
    <section className="markdown technology-uses">
      <h2 id={USES.id}>{USES.title}</h2>
      {uses && (
        <>
          <p>These are the boxes that it could be in our answers, and why.</p>
          <Markdown document={uses} />
        </>
      )}
      {heldBackUses && (
        <details>
          <summary>
            Show the designs that come later in your plan, with part of their answers
          </summary>
          <Markdown document={heldBackUses} />
        </details>
      )}
    </section>
  );
}

function renderSection({ id, document }: WholeTechnology["sections"][number]): ReactElement {
  return (
    <section key={id}>
      <Markdown document={document} />
    </section>
  );
}
