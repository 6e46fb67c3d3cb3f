import type { ReactNode } from "react";
import { type GradeReport, unwrittenMethod } from "../../../graders/model/index.ts";
import { isPython } from "../grade/grade-facts.ts";
import { Card } from "../parts/card.tsx";
import { type CodePlace, placeOf, thrownAt } from "./code-place.ts";
import type { ReportProps } from "./report-props.ts";

type Problem = readonly [text: string, place: CodePlace | undefined];

/** What is wrong at a known line: forbidden uses, type errors, and main methods that are still stubs. */
export function CodeProblems({ report, renderPlace }: ReportProps): ReactNode {
  const groups: Record<string, Problem[]> = {
    "Not allowed": report.denials.map((use) => [
      `${use.what}: ${use.why}. Instead, ${use.instead}.`,
      placeOf(report, use),
    ]),
    [isPython(report) ? "Syntax errors" : "Type errors"]: report.typeProblems.map((error) => [
      error.message,
      placeOf(report, error),
    ]),
    "Not written yet": unwrittenMethods(report).main,
  };
  return Object.entries(groups)
    .filter(([, problems]) => problems.length > 0)
    .map(([title, problems]) => (
      <section key={title}>
        <h2>{title}</h2>
        <ProblemList problems={problems} renderPlace={renderPlace} />
      </section>
    ));
}

/** The methods that are still stubs: those that a main rule needs, and those that only polish needs. */
export function unwrittenMethods(report: GradeReport): Record<"main" | "polish", Problem[]> {
  const sentence = (method: string): string =>
    isPython(report)
      ? `${method} still raises NotImplementedError.`
      : `${method} still throws "unimplemented".`;
  const neededBy = (isPolish: boolean): Map<string, CodePlace | undefined> =>
    new Map(
      report.properties.flatMap(({ failure, polish }): Problem[] => {
        const method = polish === isPolish ? unwrittenMethod(failure) : undefined;
        return method === undefined ? [] : [[sentence(method), thrownAt(report, failure?.stack)]];
      }),
    );
  const main = neededBy(false);
  return { main: [...main], polish: [...neededBy(true)].filter(([text]) => !main.has(text)) };
}

export function ProblemList({
  problems,
  renderPlace,
}: Pick<ReportProps, "renderPlace"> & { readonly problems: readonly Problem[] }): ReactNode {
  return problems.map(([text, place], at) => (
    <Card key={at} className="check">
      {place && renderPlace(place)}
      <div>{text}</div>
    </Card>
  ));
}
