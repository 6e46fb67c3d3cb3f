import type { ReactElement, ReactNode } from "react";
import { withCode } from "../side/findings.tsx";

/** What the coach says, and the button that leads there. */
export interface Advice {
  readonly title: string;
  readonly text: string;
  readonly idea?: string | undefined;
  readonly action?: readonly [label: string, act: () => void] | false;
  readonly tone?: "good" | "warn" | "bad";
}

interface CardProps extends Advice {
  readonly caption: string;
  /** More buttons. */
  readonly children: ReactNode;
}

export function Card({
  caption,
  title,
  text,
  idea,
  action = false,
  tone,
  children,
}: CardProps): ReactElement {
  return (
    <section
      className="coach"
      aria-label="What to do next"
      data-tone={tone ?? "strong"}
      tabIndex={-1}
    >
      <div aria-live="polite">
        <small>{caption}</small>
        <h2>{withCode(title)}</h2>
        <p>{withCode(text)}</p>
        {idea !== undefined && <p className="soft">{idea}</p>}
      </div>
      <div className="row">
        {action !== false && (
          <button type="button" className="primary" onClick={action[1]}>
            {action[0]}
          </button>
        )}
        {children}
      </div>
    </section>
  );
}
