import { setupEdits } from "../../../designs/judge/verdict/scenario-runs.ts";
import { withEdits } from "../../../designs/model/open-question.ts";
import { parseValue } from "../../../designs/syntax/checks/parse-check.ts";
import { parseWorksheet } from "../../../designs/syntax/document/parse-worksheet.ts";
import { questionIn } from "../challenges/item-options.ts";
import type { OpenEntry } from "../challenges/open-entry.ts";
import { askedSetup } from "../challenges/setup-question.ts";
import type { DesignChange } from "./read-step-change.ts";

/** `status = 'free'`, `let :fan = :userId` or `start: seats(status = 'free')`, with the name and the value. */
const ASSIGNMENT = /^(?:start: *\w+\((?=.*\)$)|let )?([:\w.]+) *= *(.+)/i;

/** Reads a line as the value for the name or the starting row that is asked for. Undefined if it is no value. */
export function readSetupAnswer(open: OpenEntry, line: string): DesignChange | undefined {
  const target = askedSetup(open);
  if (target === undefined) return undefined;
  const asked = "name" in target ? target.name : target.column;
  const [, name = asked, assigned = line] = ASSIGNMENT.exec(line) ?? [];
  if (bare(name) !== bare(asked)) return undefined;
  const typed = /^start:/i.test(line) ? assigned.slice(0, -1) : assigned;
  const offered = questionIn(open.item)?.choices.find(({ answer }) => bare(answer) === bare(typed));
  const value = offered?.answer ?? typed;
  const { kind } = parseValue(value);
  // A single word that is not offered may be a remark, such as "hmm", so a new text needs its quotes.
  if (offered === undefined && (kind === "unknown" || kind === "column")) return undefined;
  const { subject, text } = open.design;
  return {
    text: withEdits(text, setupEdits(subject, parseWorksheet(text), target, value)),
    reading: `I put this on your worksheet: \`${asked} = ${value}\``,
  };
}

function bare(word: string): string {
  return word.replaceAll(/[:'"`]/g, "").toLowerCase();
}
