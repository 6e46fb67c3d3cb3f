import type { ReactNode } from "react";
import { Link } from "wouter";
import { type GradeReport, levelFileNames } from "../../../../../graders/model/index.ts";
import { isAccepted, isSolved } from "../../../../ui/grade/standing.ts";
import { RuleText } from "../../../../ui/report/rule-text.tsx";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import type { OpenKata } from "../../../../workspace/api/katas.ts";
import type { Cursor } from "../editor/editor-pane.tsx";

export interface NextStepProps {
  readonly kata: OpenKata;
  readonly onOpen: (tab: "Task" | "Review") => void;
  readonly onPlace: (cursor: Cursor) => void;
}

/** Where to go after a solved kata, or what a passed level has not measured. */
export function NextStep({
  kata,
  report,
  onOpen,
}: NextStepProps & { readonly report: GradeReport }): ReactNode {
  if (isSolved(report))
    return (
      <p>
        {kata.review === "open" && (
          <button type="button" className="primary" onClick={() => onOpen("Review")}>
            Compare with our solution
          </button>
        )}{" "}
        <Link className="button" href={ADDRESS.today}>
          See what is next
        </Link>
      </p>
    );
  if (kata.openLevel === undefined || kata.openLevel.number === 1) return undefined;
  const { of, budgetedRules } = kata.openLevel;
  if (!isAccepted(report) || budgetedRules.length === 0) return undefined;
  return (
    <div className="grade-details">
      <h2>Not measured until level {of}</h2>
      {budgetedRules.map((rule) => (
        <RuleText key={rule.rule} {...rule} />
      ))}
    </div>
  );
}

/** Stands above the grade, whose failure may be from a level that the user has not read yet. */
export function PassedLevel({ kata, onOpen, onPlace }: NextStepProps): ReactNode {
  if (kata.openLevel === undefined || kata.openLevel.number === 1) return undefined;
  const { number, title } = kata.openLevel;
  const [file] = levelFileNames(number, kata.language);
  return (
    <div className="notice">
      <p>
        <strong>You have passed level {number - 1}.</strong> Level {number} is open: {title}.
      </p>
      <div>
        <button type="button" onClick={() => onOpen("Task")}>
          Read its rules
        </button>{" "}
        {kata.files.some((path) => path.endsWith(`/${file}`)) && (
          <button type="button" onClick={() => onPlace({ file, line: 1 })}>
            See the code to add
          </button>
        )}
      </div>
    </div>
  );
}
