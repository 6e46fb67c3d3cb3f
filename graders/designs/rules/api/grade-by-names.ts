import { isMet, matchByNames } from "../../sheet/api/match-operations.ts";
import { readOperations } from "../../sheet/api/parse-operations.ts";
import type { Operation } from "../../task/system.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Message } from "../../text/message.ts";
import type { NumberedLine } from "../../text/numbered-line.ts";
import type { Remark } from "../../text/remark.ts";
import { defineMessage } from "../rule.ts";
import { lintOperations } from "./lint-operations.ts";

export const NAME_MATCH_MESSAGES = {
  "operation-incomplete": defineMessage({
    word: ({ needs }: { needs: readonly string[] }): Message => ({
      what: `This operation still needs: ${needs.join(", ")}.`,
    }),
    examples: [{ needs: ["a cursor"] }],
  }),
};

export interface OperationVerdict {
  readonly id: string;
  readonly label: string;
  readonly required: boolean;
  /** In [0, 1]. */
  readonly credit: number;
  /** The line that matched. */
  readonly evidence?: string;
  readonly line?: number;
  /** What its line does not show. */
  readonly lacking: readonly string[];
  /** An example of a line that would match. */
  readonly lookedFor: string;
  /** Why it does not earn all of its points. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface ApiVerdict {
  /** Out of 15. */
  readonly points: number;
  readonly operations: readonly OperationVerdict[];
  /** The number of lines that match no operation. They cost nothing. */
  readonly extra: number;
  /** Those lines, in case the candidate meant one as an operation that was not found. */
  readonly unused: readonly NumberedLine[];
  readonly remarks: readonly Remark[];
}

export const API_POINTS = 15;
const FOUND_CREDIT = 0.8;

interface Judged {
  readonly text: string;
  readonly verdict: ApiVerdict;
}

/** By first line. A sheet is often graded again with the same API, as in most of what verify tries. */
const latest = new WeakMap<readonly Operation[], Map<number, Judged>>();

/**
 * The first edition's grade: 80% for a line that matches an operation by name, and 20% for its `needs`.
 */
export function judgeApi(
  text: string,
  firstLine: number,
  operations: readonly Operation[],
): ApiVerdict {
  const known = latest.get(operations) ?? new Map<number, Judged>();
  const before = known.get(firstLine);
  const verdict = before?.text === text ? before.verdict : judge(text, firstLine, operations);
  latest.set(operations, known.set(firstLine, { text, verdict }));
  return verdict;
}

function judge(text: string, firstLine: number, operations: readonly Operation[]): ApiVerdict {
  const { operations: written, remarks } = readOperations(text, firstLine);
  const partners = matchByNames(operations, written);
  const verdicts = operations.map((operation, index): OperationVerdict => {
    const { id, label, required, needs } = operation;
    const base = { id, label, required, lookedFor: lookedFor(operation) };
    const partner = partners[index];
    if (partner === undefined) {
      const diagnostics = [{ rule: "operation-missing", params: { label } }] as const;
      return { ...base, credit: 0, lacking: [], diagnostics };
    }
    const lacking = needs.filter((need) => !isMet(partner, need)).map(({ say }) => say);
    const met = needs.length === 0 ? 1 : 1 - lacking.length / needs.length;
    return {
      ...base,
      credit: FOUND_CREDIT + (1 - FOUND_CREDIT) * met,
      evidence: partner.text,
      line: partner.line,
      lacking,
      diagnostics:
        lacking.length === 0 ? [] : [{ rule: "operation-incomplete", params: { needs: lacking } }],
    };
  });
  const unused = written.filter((line) => !partners.includes(line));
  return apiVerdict(verdicts, unused, [...remarks, ...lintOperations(written)]);
}

/** Each required operation has an equal share of the points. */
export function apiVerdict(
  verdicts: readonly OperationVerdict[],
  unused: readonly NumberedLine[],
  remarks: readonly Remark[],
): ApiVerdict {
  const required = verdicts.filter((verdict) => verdict.required);
  const earned = required.reduce((sum, { credit }) => sum + credit, 0);
  return {
    points: required.length === 0 ? 0 : (API_POINTS * earned) / required.length,
    operations: verdicts,
    extra: unused.length,
    unused: unused.map(({ line, text: it }) => ({ line, text: it })),
    remarks,
  };
}

export function lookedFor({ http }: Operation): string {
  return http.replace(/ ?->.*/, "");
}
