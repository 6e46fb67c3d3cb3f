import type { GradeReport, PropertyResult } from "../../../model/grade-report.ts";
import type { ActReport } from "../../../model/act-report.ts";
import type { Failure } from "../../../model/outcome.ts";
import type { PythonInterface } from "../../../model/python-interface.ts";
import { pythonName } from "../../../model/python-names.ts";
import { pythonProse } from "../../../model/python-prose.ts";
import type { Trace } from "../../../model/trace.ts";
import { OwnData } from "./own-data.ts";
import { PythonText } from "./python-text.ts";
import { clusterRow, systemRow } from "./trace-rows.ts";
import { tracebackOf } from "./traceback.ts";

/** A spec writes calls and values as JavaScript. This rewrites them for someone who wrote Python. */
export function inPythonTerms(
  report: GradeReport,
  face: PythonInterface,
  source: string,
): GradeReport {
  const text = new PythonText(face, new OwnData(source));
  return {
    ...(report.reason === "crashed" ? reword(report, text, "detail") : report),
    properties: report.properties.map((property) => rewordProperty(property, face, source)),
    budgets: report.budgets.map((budget) => reword(budget, text, "what", "why")),
  };
}

/** The same for the run of a cluster. */
export function runInPythonTerms<Run extends { story: Trace; broken?: string }>(
  run: Run,
  face: PythonInterface,
  source: string,
): Run {
  const text = new PythonText(face, new OwnData(source));
  return { ...reword(run, text, "broken"), story: rewordTrace(run.story, face, text) };
}

function rewordProperty(
  property: PropertyResult,
  face: PythonInterface,
  source: string,
): PropertyResult {
  const { claim, failure, leftOut, act } = property;
  const { input = "", steps = [] } = failure ?? {};
  const text = new PythonText(face, new OwnData(source, [input, ...steps]));
  return {
    ...property,
    ...(claim !== undefined && { claim: pythonProse(claim, face) }),
    ...(failure && { failure: rewordFailure(failure, face, text, source) }),
    ...(act && { act: rewordAct(act, text) }),
    ...(leftOut && {
      leftOut: leftOut.map((it) => ({ ...reword(it, text, "default"), name: pythonName(it.name) })),
    }),
  };
}

function rewordFailure(
  failure: Failure,
  face: PythonInterface,
  text: PythonText,
  source: string,
): Failure {
  const { stack = "", steps, story, otherCases } = failure;
  const traceback = tracebackOf(stack, source);
  const rewordCase = <Case extends Failure>(it: Case): Case => {
    const reworded = reword(it, text, "what", "expected", "actual");
    // Python has one None for two values. A failure must still show a difference.
    return reworded.expected === reworded.actual ? reword(it, text, "what") : reworded;
  };
  return {
    ...reword(rewordCase(failure), text, "input"),
    ...(traceback !== "" && { traceback }),
    ...(steps && { steps: steps.map((step) => text.of(step)) }),
    ...(story && { story: rewordTrace(story, face, text) }),
    ...(otherCases && { otherCases: otherCases.map(rewordCase) }),
  };
}

function rewordTrace(trace: Trace, face: PythonInterface, text: PythonText): Trace {
  return {
    ...reword(trace, text, "setup", "steps"),
    faults: trace.faults.map((fault) => text.of(fault)),
    rows: trace.rows.map((row) => ("Infra" in face.types ? systemRow(row, text) : clusterRow(row))),
  };
}

function rewordAct(act: ActReport, text: PythonText): ActReport {
  const { requests, measures, flows, slowRequest } = act;
  return {
    ...act,
    requests: requests.map((request) => reword(request, text, "method")),
    measures: measures.map((measure) => reword(measure, text, "where")),
    flows: flows.map((flow) => reword(flow, text, "origin")),
    ...(slowRequest && { slowRequest: reword(slowRequest, text, "text", "problem") }),
  };
}

function reword<Data extends object>(
  data: Data,
  text: PythonText,
  ...fields: (keyof Data)[]
): Data {
  const reworded = fields.flatMap((field) => {
    const value = data[field];
    return typeof value === "string" ? [[field, text.of(value)]] : [];
  });
  return { ...data, ...Object.fromEntries(reworded) };
}
