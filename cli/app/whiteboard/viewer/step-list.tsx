import type { ReactNode } from "react";
import { MARKS, markOf } from "../board/marks.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { gistOf } from "../text/edit-message.ts";
import { HIGHLIGHTS, type ViewerMarks, type ViewerPick } from "./viewer-props.ts";

interface Props {
  readonly pick: ViewerPick | undefined;
  readonly marks: ViewerMarks;
}

/** The shown request's steps in words, since a label on the board may have room only for its number. */
export function StepList({ pick, marks }: Props): ReactNode {
  const { diagram, run } = useWhiteboard();
  if (diagram === undefined) return undefined;
  return (
    <ol className="viewer-steps" tabIndex={0} aria-label={`Steps of ${diagram.name}`}>
      {diagram.steps.map(({ from, to, text, line, isReply }, at) => {
        const highlight = marks.steps?.get(line);
        const mark = markOf(run?.findings.filter((it) => it.line === line) ?? []);
        const words = (
          <>
            <b>{at + 1}</b>
            <span>
              <span className="soft">{isReply ? `${from} replies:` : `${from} → ${to}:`}</span>{" "}
              {gistOf(text)} {mark && <span className="tag">{MARKS[mark].label}</span>}{" "}
              {highlight && (
                <span className={`tag is-${highlight}`}>{HIGHLIGHTS[highlight].label}</span>
              )}
            </span>
          </>
        );
        return (
          <li key={at} className={`${mark ?? ""} ${isReply ? "reply" : ""}`}>
            {pick?.kind === "step" ? (
              <button type="button" onClick={() => pick.onPick(line)}>
                {words}
              </button>
            ) : (
              <div>{words}</div>
            )}
          </li>
        );
      })}
    </ol>
  );
}
