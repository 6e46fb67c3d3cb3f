import type { ReactElement } from "react";
import { Link } from "wouter";
import { instantOf } from "../../../../graders/model/index.ts";
import { PageHeader } from "../../../ui/parts/page-header.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { useData } from "../../data/use-workspace.ts";
import { InterviewerChoice } from "./interviewer-choice.tsx";
import { OpenRoundNotice } from "./open-round-notice.tsx";
import { useSystem } from "./use-system.ts";

const DATE = new Intl.DateTimeFormat("en", { dateStyle: "medium", timeStyle: "short" });

interface Props {
  readonly slug: string;
  readonly interviewer: string | undefined;
}

export function NewRoundPage({ slug, interviewer }: Props): ReactElement {
  const { title, prompt } = useSystem(slug).system;
  const { open, suggestedLevel, past } = useData(["rounds"], ({ rounds }) => rounds.overview());
  const earlier = past.filter(({ system }) => system === slug);
  return (
    <div className="page narrow designs-page">
      <title>{`Mock interview: ${title} · kata`}</title>
      <PageHeader title={`Mock interview: ${title}`} />
      {open === undefined ? (
        <InterviewerChoice
          slug={slug}
          title={title}
          wanted={interviewer}
          suggestedLevel={suggestedLevel}
        />
      ) : (
        <OpenRoundNotice open={open} />
      )}
      <details>
        <summary>The problem</summary>
        <p>{prompt}</p>
        <p>
          An interview has its own board, so{" "}
          <Link href={ADDRESS.design(slug)}>your untimed design</Link> stays as it is.
        </p>
      </details>
      {earlier.length > 0 && (
        <details>
          <summary>Earlier interviews</summary>
          <ul>
            {earlier.map(({ id, at, points }) => (
              <li key={id}>
                <Link href={ADDRESS.round(id)}>{DATE.format(instantOf(at))}</Link>: {points} of 100
                points
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}
