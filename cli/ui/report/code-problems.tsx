import type { ReactNode } from "react";
import { unwrittenMethod } from "../grade/failure-facts.ts";
import { type CodePlace, placeOf, thrownAt } from "./code-place.ts";
import type { ReportProps } from "./report-props.ts";

type Problem = readonly [text: string, place: CodePlace | undefined];

/** What is wrong at a known line: forbidden uses, type errors, and methods that are still stubs. */
export function CodeProblems({ report, renderPlace }: ReportProps): ReactNode {
  const unwritten = report.properties.flatMap(({ failure }): Problem[] => {
    const method = unwrittenMethod(failure);
    return method === undefined
      ? []
      : [[`${method} still throws "unimplemented".`, thrownAt(report, failure?.stack)]];
  });
  const groups: Record<string, Problem[]> = {
    "Not allowed": report.denials.map((use) => [
      `${use.what}: ${use.why}. Instead, ${use.instead}.`,
      placeOf(report, use),
    ]),
    "Type errors": report.typeProblems.map((error) => [error.message, placeOf(report, error)]),
    "Not written yet": [...new Map(unwritten)],
  };
  return Object.entries(groups)
    .filter(([, problems]) => problems.length > 0)
    .map(([title, problems]) => (
      <section key={title}>
        <h2>{title}</h2>
        {problems.map(([text, place], at) => (
          <div key={at} className="check">
            {place && renderPlace(place)}
            <div>{text}</div>
          </div>
        ))}
      </section>
    ));
}
