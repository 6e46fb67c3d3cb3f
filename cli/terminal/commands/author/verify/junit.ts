import { relative } from "node:path";
import type { Verification } from "../../../../../graders/katas/index.ts";
import { escapeMarkup } from "../../../../ui/page/escape-markup.ts";

/** The input for one JUnit suite. `kata` is the suite's name: a kata, or another part of a pack. */
export interface JunitSuite extends Pick<
  Verification,
  "kata" | "findings" | "notMeasured" | "seconds"
> {
  readonly waived: readonly {
    readonly finding: { readonly check: string };
    readonly reason: string;
  }[];
}

/** Formats JUnit XML: one suite per kata, with one case per finding or a single passing case. */
export function junitXml(results: readonly JunitSuite[], cwd: string): string {
  const suites = results.map(({ kata, findings, notMeasured, waived, seconds }) => {
    const cases = findings.map(({ check, file, line, message, fix }) => {
      const location = `${relative(cwd, file)}:${line}`;
      const failure = `<failure message="${escapeMarkup(message)}">${escapeMarkup(`${location}\n${fix}`)}</failure>`;
      return testCase(kata, check, failure);
    });
    const unmeasured = notMeasured.map((finding) => {
      return { finding, reason: `not measured: ${finding.message}` };
    });
    const skipped = [...unmeasured, ...waived].map(({ finding, reason }) => {
      const skip = `<skipped message="${escapeMarkup(reason)}"/>`;
      return testCase(kata, finding.check, skip);
    });
    const sound = `    <testcase classname="${escapeMarkup(kata)}" name="sound"/>`;
    const all = [...cases, ...skipped, ...(cases.length + unmeasured.length === 0 ? [sound] : [])];
    const counts = `tests="${all.length}" failures="${cases.length}" errors="0" skipped="${skipped.length}"`;
    return `  <testsuite name="${escapeMarkup(kata)}" ${counts} time="${seconds}">\n${all.join("\n")}\n  </testsuite>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites.join("\n")}\n</testsuites>\n`;
}

function testCase(kata: string, check: string, body: string): string {
  return `    <testcase classname="${escapeMarkup(kata)}" name="${escapeMarkup(check)}">${body}</testcase>`;
}
