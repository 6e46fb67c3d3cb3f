import type { Agenda, Status } from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import {
  counted,
  dayPhrase,
  interviewPhrase,
  pacePhrase,
} from "../../../../ui/progress/plan-phrases.ts";
import { isPlain } from "../../../../ui/text/marks.ts";
import { wrap } from "../../../../ui/text/wrap.ts";
import { stepText } from "../step-text.ts";

const BAR_WIDTH = 20;
const MAX_UNTOUCHED = 8;
const MAX_ROUNDS = 5;

/** The user's progress, in a few lines. */
export function statusText(
  { solved, begun, due, outdated, mock, strong, untouched, designRounds }: Status,
  agenda: Agenda,
  ctx: Pick<CliContext, "columns" | "color">,
): string {
  const lines = [progressText({ solved }, agenda, ctx)];
  const more = untouched.length - MAX_UNTOUCHED;
  const standing = [
    strong.length > 0 && `Strong: ${strong.join(", ")}`,
    untouched.length > 0 &&
      `Chapters not started: ${untouched.slice(0, MAX_UNTOUCHED).join(", ")}${more > 0 ? ` and ${more} more` : ""}`,
    `Design rounds: ${designRounds.length === 0 ? "none yet" : `${designRounds.slice(-MAX_ROUNDS).join(", ")} points`}`,
  ];
  for (const line of standing) if (line !== false) lines.push(wrap(line, ctx.columns, "", "  "));
  if (begun.length > 0) {
    const list = begun
      .map(({ slug, best }) => (best === 0 ? slug : `${slug} (${best} points)`))
      .join(", ");
    lines.push(wrap(`In progress: ${list}`, ctx.columns, "", "  "));
  }
  if (due.length > 0) {
    lines.push(wrap(`Due again: ${due.join(", ")} (kata practice drill)`, ctx.columns, "", "  "));
  }
  if (outdated.length > 0) {
    const line = `The checks have changed since you graded: ${outdated.join(", ")} (kata grade --outdated)`;
    lines.push(wrap(line, ctx.columns, "", "  "));
  }
  // A plan has its own rounds.
  if (mock !== null && agenda.plan === null) lines.push(`This week's mock round: ${mock}`);
  return `${lines.join("\n")}\n\n${stepText(agenda.step, ctx)}\n`;
}

/** Measures against the user's own plan, since nobody needs every kata. */
export function progressText(
  { solved }: Pick<Status, "solved">,
  { plan }: Agenda,
  { columns }: Pick<CliContext, "columns">,
): string {
  const katas = `${counted(solved, "kata")} solved`;
  if (plan === null) return wrap(`${katas}. For a day-by-day plan: kata plan`, columns);
  const { number, done, total } = plan.week;
  const filled = total === 0 ? 0 : Math.round((BAR_WIDTH * done) / total);
  const bar = isPlain() ? "" : `[${"#".repeat(filled)}${".".repeat(BAR_WIDTH - filled)}] `;
  return [
    `${dayPhrase(plan)}. ${pacePhrase(plan)}.${plan.interview === null ? "" : ` ${interviewPhrase(plan)}.`}`,
    `${bar}${done} of ${total} steps done in week ${number}`,
    `Whole plan: ${plan.done} of ${plan.total} steps done, ${katas}`,
  ]
    .map((line) => wrap(line, columns))
    .join("\n");
}
