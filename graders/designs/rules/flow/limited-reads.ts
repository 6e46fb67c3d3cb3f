import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Step, stepNameOf } from "../../model/design.ts";
import { rowTestsOf } from "../../model/row-tests.ts";
import type { Access, Expr } from "../../model/statement.ts";
import { inEveryFrontEnd, type Message } from "../../text/message.ts";
import { type Evidence, unknown } from "../evidence.ts";
import { defineMessage } from "../rule.ts";
import { type ReportedStep, reportedStep, stepPhrase } from "../steps/reported-step.ts";

export const LIMITED_READ_MESSAGES = {
  "limit-not-checked": defineMessage({
    keepsOpen: true,
    word: (p: ReportedStep & { request: string; finds: string; line: number }): Message => ({
      what: `The read of ${p.finds} in line ${p.line} has a \`LIMIT\`, and nothing reads the next page. If there are more, no step will ${stepPhrase(p)} for the rest.`,
      action: inEveryFrontEnd(
        "Remove the limit, or read page after page, with a condition such as `id > :cursor` or in a `loop until the last page`.",
      ),
    }),
    examples: [
      { request: "post", finds: "the followers of one account", line: 90, step: "write feeds" },
    ],
  }),
};

/**
 * Finds the reads that get only the first page of a list, although a later step runs for each of its rows. That is a
 * doubt and no failure, since the design may keep its lists shorter than the limit.
 */
export function limitedReads(blueprint: Blueprint, route: Route & { request: string }): Evidence[] {
  const { request, task, way, steps } = route;
  // A lookup with an order asks for the first rows only.
  const lookups = (blueprint.task.lookups ?? []).filter(
    (it) => it.in.includes(request) && it.order === undefined,
  );
  const isForEach = (step: Step): boolean => {
    const count = way[stepNameOf(step)] ?? task?.counts[stepNameOf(step)];
    // A fixed count, such as four thumbnails, does not depend on any list.
    const isVariable = count !== undefined && Number.isNaN(Number(count));
    return step.verb !== "read" && isVariable && blueprint.value(count) > 1;
  };
  return lookups.flatMap(({ data, finds }) => {
    const reads = steps.filter(({ verb, name }) => verb === "read" && name === data);
    const read = reads.find(isFirstPageOnly);
    if (read === undefined || reads.some(readsOn)) return [];
    const later = steps.slice(steps.indexOf(read));
    // The limit picks the rows that the request changes, such as two free seats or the ten best phrases.
    if (later.some(({ verb, name }) => verb === "write" && name === data)) return [];
    const repeated = later.find(isForEach);
    if (repeated === undefined) return [];
    const params = { request, finds, line: read.line, ...reportedStep(repeated) };
    return unknown({ rule: "limit-not-checked", params }, { check: "dataFlow", line: read.line });
  });
}

/** `LIMIT 1` picks one row, as in a check of membership, and so gets no list. */
function isFirstPageOnly({ statement }: Step): boolean {
  const limit = statement?.kind === "access" ? statement.limit : undefined;
  return limit !== undefined && (limit.kind !== "const" || Number(limit.value) > 1);
}

/** Whether a read may get further pages: it repeats, or it starts from an offset or a cursor. */
function readsOn({ statement, isRepeated }: Step): boolean {
  return isRepeated === true || (statement?.kind === "access" && hasCursor(statement));
}

function hasCursor(statement: Access): boolean {
  const { offset } = statement;
  return (
    (offset !== undefined && offset.kind !== "const") || rowTestsOf(statement).others.some(isRange)
  );
}

function isRange(test: Expr): boolean {
  if (test.kind !== "op") return false;
  if (["<", "<=", ">", ">=", "between"].includes(test.op))
    return test.args.slice(1).some(({ kind }) => kind !== "const");
  return test.args.some(isRange);
}
