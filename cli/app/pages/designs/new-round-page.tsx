import type { ReactElement } from "react";
import { Link, useLocation } from "wouter";
import { instantOf } from "../../../../graders/model/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction, useData } from "../../data/use-workspace.ts";
import { type Choices, RoundChoices } from "../../whiteboard/interview/round-choices.tsx";
import { OpenRoundNotice } from "./open-round-notice.tsx";
import { useSystem } from "./use-system.ts";

const DATE = new Intl.DateTimeFormat("en", { dateStyle: "medium", timeStyle: "short" });

export function NewRoundPage({ slug }: { readonly slug: string }): ReactElement {
  const { title, prompt } = useSystem(slug).system;
  const { open, suggestedLevel, past } = useData(["rounds"], ({ rounds }) => rounds.overview());
  const [, navigate] = useLocation();
  const start = useAction(async ({ rounds }, choices: Choices) => {
    const { id } = await rounds.start({ ...choices, system: slug });
    navigate(ADDRESS.round(id));
  });
  const earlier = past.filter(({ system }) => system === slug);
  return (
    <div className="page designs-page">
      <title>{`Mock interview: ${title} · kata`}</title>
      <h1>Mock interview: {title}</h1>
      <p className="lead">{prompt}</p>
      {open === undefined ? (
        <div className="tile">
          <RoundChoices suggestedLevel={suggestedLevel} start={start.mutate} />
        </div>
      ) : (
        <OpenRoundNotice open={open} />
      )}
      <ErrorNotice error={start.error} />
      <p>
        An interview has its own board, so{" "}
        <Link href={ADDRESS.design(slug)}>your untimed design</Link> stays as it is.
      </p>
      {earlier.length > 0 && (
        <>
          <h2>Your earlier interviews</h2>
          <ul>
            {earlier.map(({ id, at, points }) => (
              <li key={id}>
                <Link href={ADDRESS.round(id)}>{DATE.format(instantOf(at))}</Link>: {points} of 100
                points
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
