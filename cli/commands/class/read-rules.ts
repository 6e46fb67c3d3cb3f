import type { Rules } from "../../../graders/class/class-state.ts";
import { readRoster } from "../../../graders/class/gradebook/read-roster.ts";
import { hasZone, readTime } from "../../../graders/class/gradebook/read-time.ts";
import { KataError } from "../../../graders/index.ts";
import type { CliContext } from "../../context.ts";
import { requireOneOf } from "../../flows/require-one-of.ts";
import type { ArgsOf } from "../args-of.ts";
import type { CLASS_REPORT } from "./usage.ts";

const FORMATS = ["moodle", "canvas", "gradescope", "github-classroom"] as const;

type RuleArgs = Pick<ArgsOf<typeof CLASS_REPORT>, "roster" | "due" | "latePenalty" | "format">;

/**
 * Reads the rules from the command line, falling back to those in `before`.
 * @throws KataError `bad-option`
 */
export function readRules(ctx: CliContext, args: RuleArgs, command: string, before?: Rules): Rules {
  const refuse = (option: string, value: string | number, why: string): never => {
    throw new KataError("bad-option", { option, value: `"${value}"`, why, command });
  };
  const readDue = (text: string): string =>
    (hasZone(text) ? readTime(text) : undefined) ??
    refuse("--due", text, "give a date, a time and a zone, such as 2026-12-18T23:59Z");
  const readFormat = (name: string): (typeof FORMATS)[number] =>
    requireOneOf(command, "--format", name, FORMATS);
  const rules = {
    roster: args.roster === undefined ? before?.roster : readRoster(ctx, args.roster),
    due: args.due === undefined ? before?.due : readDue(args.due),
    latePenalty: args.latePenalty ?? before?.latePenalty,
    formats: args.format?.flatMap((list) => list.split(",")).map(readFormat) ?? before?.formats,
  };
  const hasDeadline = rules.due !== undefined || rules.roster?.some(({ due }) => due !== undefined);
  if (rules.latePenalty && !hasDeadline)
    refuse("--late-penalty", rules.latePenalty, "there is no deadline; add --due");
  return rules;
}
