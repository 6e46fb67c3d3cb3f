import { type ReactElement, useState } from "react";
import { Link } from "wouter";
import type { Language } from "../../../../graders/model/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction, useData } from "../../data/use-workspace.ts";
import { ConfirmButton } from "./confirm-button.tsx";
import { LanguageChoice } from "./language-choice.tsx";
import { StatePill } from "./state-pill.tsx";
import { Workbench } from "./workbench.tsx";

export function KataPage({ slug }: { readonly slug: string }): ReactElement {
  const kata = useData(["kata", slug], ({ katas }) => katas.read({ slug }));
  const start = useAction(({ katas }, how: { again: boolean; language?: Language }) =>
    katas.start({ slug, ...how }),
  );
  const prefer = useAction(({ katas }, language: Language) => katas.preferLanguage({ language }));
  const [wantsOldCode, setWantsOldCode] = useState(false);
  const { title, level, minutes, openLevel, files } = kata;
  return (
    <div className="kata-page">
      <title>{`${title} · kata`}</title>
      <header>
        <Link href={ADDRESS.katas}>Katas</Link>
        <h1>{title}</h1>
        <code>{slug}</code>
        {openLevel && (
          <span className="pill">
            Level {openLevel.number} of {openLevel.of}
          </span>
        )}
        <StatePill {...kata} />
        <span className="soft">
          {level} · about {minutes} min
        </span>
        {kata.hasScalingRound && (
          <Link className="button" href={ADDRESS.scaling(slug)}>
            45-minute round
          </Link>
        )}
        <LanguageChoice
          kata={kata}
          onPrefer={prefer.mutate}
          onSwitch={(language) => start.mutate({ again: true, language })}
        />
        {files.length > 0 && (
          <ConfirmButton label="Start again" onConfirm={() => start.mutate({ again: true })}>
            You get the empty starting code. Your current code moves to a backup folder, and your
            scores stay.
          </ConfirmButton>
        )}
      </header>
      <ErrorNotice error={start.error ?? prefer.error} />
      {start.data && (
        <div className="notice" role="status">
          <p>
            Your earlier code is in <code>{start.data}</code>.
          </p>
          <button type="button" onClick={start.reset}>
            Close
          </button>
        </div>
      )}
      {kata.isDrillDue && !wantsOldCode ? (
        <div className="page">
          <h2>Time to solve this again, from memory</h2>
          <p className="lead">Your earlier code moves to a backup folder, and your scores stay.</p>
          <button
            type="button"
            className="primary"
            disabled={start.isPending}
            onClick={() => start.mutate({ again: true })}
          >
            Start from the empty code
          </button>{" "}
          <button type="button" onClick={() => setWantsOldCode(true)}>
            Show my earlier code
          </button>
        </div>
      ) : (
        <Workbench
          key={kata.attempts}
          kata={kata}
          isStarting={start.isPending}
          hasJustStarted={!start.isIdle}
          onStart={() => start.mutate({ again: false })}
        />
      )}
    </div>
  );
}
