import type { ReactElement, ReactNode } from "react";
import { type Need, needsOf, stepText } from "../../../../graders/designs/index.ts";
import { withCode } from "../findings/findings.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";

/** What the selected request must read and write, ticked off as it is drawn. */
export function NeedsList(): ReactNode {
  const { subject, diagram, run } = useWhiteboard();
  if (subject === undefined || diagram === undefined) return undefined;
  const { ways, supplies } = needsOf(subject.task, diagram.id, run?.calculation?.blueprint);
  const pill = ({ step, isDrawn }: Need): ReactElement => (
    <span
      key={step}
      className="pill"
      data-tone={isDrawn ? "good" : "strong"}
      title={subject.task.data[step.split(" ")[1] ?? ""]?.label}
    >
      {isDrawn && "✓ "}
      {withCode(stepText(step))}
    </span>
  );
  const list = (
    <ul className="needs">
      {ways
        .filter(({ length }) => length > 0)
        .map((way, at) => (
          <li key={at}>
            {at === 0 ? "This request must" : "Or instead, it must"} {way.map(pill)}
          </li>
        ))}
      {supplies
        .toSorted((a, b) => Number(a.isOptional) - Number(b.isOptional))
        .map((it) => (
          <li key={it.step}>
            {it.isOptional ? "It may" : "It must"} {pill(it)} so that “{it.reader}” can read that
            data
          </li>
        ))}
      {run?.findings.map(
        ({ lacksStep: it }, at) =>
          it?.request === diagram.id && (
            <li key={at}>
              It must {it.before ? "first" : "also"} {pill({ step: it.step, isDrawn: false })}
            </li>
          ),
      )}
    </ul>
  );
  // Alternatives and optional steps name the possible designs, so the user tries the request first.
  const isHint = ways.length > 1 || supplies.some(({ isOptional }) => isOptional);
  return isHint && diagram.steps.length === 0 ? (
    <details>
      <summary>Show which reads and writes this request needs</summary>
      {list}
    </details>
  ) : (
    list
  );
}
