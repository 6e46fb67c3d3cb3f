import type { ReactElement } from "react";
import { figureText, NO_ANSWER, type Session } from "../../../../graders/rounds/index.ts";
import { withCode } from "../../../ui/markdown/with-code.tsx";

/** The Scope stage of a mock interview: the prompt, and the facts that the interviewer has disclosed. */
export function RoundScope({ session }: { readonly session: Session }): ReactElement {
  const told = session.events.flatMap((event) => {
    if (event.kind === "question") return event.answer === NO_ANSWER ? [] : event.answer || [];
    const isGiving = event.kind === "remark" || event.kind === "hint";
    return isGiving ? (event.figures ?? []).map((id) => figureText(session, id)) : [];
  });
  return (
    <div className="scope">
      <section className="floats" aria-label="Scope">
        <p className="scope-task">{session.system.prompt}</p>
        {told.length > 0 && (
          <ul className="told" aria-label="What you were told">
            {[...new Set(told)].map((text) => (
              <li key={text}>{withCode(text)}</li>
            ))}
          </ul>
        )}
      </section>
    </div>
  );
}
