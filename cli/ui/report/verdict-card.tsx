import type { ReactNode } from "react";
import { Card } from "../parts/card.tsx";
import type { Tone } from "../parts/tone.ts";

interface Props {
  readonly tone: Tone;
  /** Undefined while there is no score to show. */
  readonly score?: { readonly points: string | number; readonly of: number } | undefined;
  readonly headline: ReactNode;
  /** Paragraphs that explain the verdict. */
  readonly children?: ReactNode;
}

/** What a report begins with: whether the work passes, and its score. */
export function VerdictCard({ tone, score, headline, children }: Props): ReactNode {
  return (
    <Card tone={tone} className="grade-summary">
      {score && (
        <p className="score">
          {score.points}
          <small> of {score.of}</small>
        </p>
      )}
      <div>
        <p className="headline">{headline}</p>
        {children}
      </div>
    </Card>
  );
}
