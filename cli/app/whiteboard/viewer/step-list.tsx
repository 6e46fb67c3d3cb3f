import { type ReactNode, useLayoutEffect, useRef } from "react";
import { markOf } from "../board/marks.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { detailsOf } from "./step-details.ts";
import { StepWords } from "./step-words.tsx";
import { HIGHLIGHTS, type ViewerMarks, type ViewerPick } from "./viewer-props.ts";

interface Props {
  readonly pick: ViewerPick | undefined;
  readonly marks: ViewerMarks;
}

/** The shown request's steps in words, since a label on the board may have room only for its number. */
export function StepList({ pick, marks }: Props): ReactNode {
  const { diagram, run } = useWhiteboard();
  const list = useRef<HTMLDivElement>(null);
  const isPicking = pick !== undefined;
  // Scrolls only the list, since `scrollIntoView` would move the page too.
  useLayoutEffect(() => {
    if (list.current === null) return;
    const marked = list.current.querySelector(".is-right") ?? list.current.querySelector(".tag");
    const { offsetTop = 0, offsetHeight = 0 } = marked?.closest("li") ?? {};
    const isInView = offsetTop + offsetHeight <= list.current.clientHeight;
    list.current.scrollTop = isInView ? 0 : offsetTop - list.current.clientHeight / 4;
  }, [diagram, isPicking]);
  if (diagram === undefined) return undefined;
  return (
    <div
      ref={list}
      className="viewer-steps"
      tabIndex={0}
      role="group"
      aria-label={`Steps of ${diagram.name}`}
    >
      <ol>
        {diagram.steps.map((step, at) => {
          const { line, isReply } = step;
          const highlight = marks.steps?.get(line);
          const mark = markOf(run?.findings.filter((it) => it.line === line) ?? []);
          const words = (
            <>
              <b>{at + 1}</b>
              <StepWords
                step={step}
                details={detailsOf(diagram, step, run ? "unlessNoted" : "none")}
              >
                {mark && <span className="tag">goes wrong</span>}{" "}
                {highlight && (
                  <span className={`tag is-${highlight}`}>{HIGHLIGHTS[highlight].label}</span>
                )}
              </StepWords>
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
    </div>
  );
}
