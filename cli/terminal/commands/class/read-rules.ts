import { resolve } from "node:path";
import {
  hasZone,
  isWrittenIn,
  localZone,
  readRoster,
  type Rules,
  toIso,
} from "../../../../graders/class/index.ts";
import { decodeText, KataError, requireOneOf } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import type { CLASS_REPORT } from "./usage.ts";

const FORMATS = ["moodle", "canvas", "gradescope"] as const;

type RuleArgs = Pick<
  ArgsOf<typeof CLASS_REPORT>,
  "roster" | "encoding" | "due" | "latePenalty" | "format"
>;

/**
 * Reads the rules from the command line, falling back to those in `before`.
 * @throws KataError `bad-option` or `roster-unreadable`
 */
export function readRules(
  ctx: CliContext,
  args: RuleArgs,
  command: string,
  katas: readonly { readonly slug: string }[],
  before: Rules = {},
): Rules {
  const refuse = (option: string, value: string | number, why: string): never => {
    throw new KataError("bad-option", { option, value: `"${value}"`, why, command });
  };
  const { roster: file, encoding } = args;
  if (encoding !== undefined && !isEncoding(encoding))
    refuse("--encoding", encoding, "give a name such as windows-1250, shift_jis, gbk or euc-kr");
  const readDue = (text: string): string =>
    (hasZone(text) ? toIso(text) : undefined) ??
    refuse("--due", text, "give a date, a time and a zone, such as 2026-12-18T23:59Z");
  const readFormat = (name: string): (typeof FORMATS)[number] =>
    requireOneOf(command, "--format", name, FORMATS);
  const slugs = katas.map(({ slug }) => slug);
  const due = args.due === undefined ? before.due : readDue(args.due);
  const rules: Rules = {
    ...before,
    ...(file !== undefined && readRoster(resolve(ctx.cwd, file), file, { katas: slugs, encoding })),
    ...((args.due !== undefined || due === undefined) && { due, timeZone: zoneOfDays(due) }),
    latePenalty: args.latePenalty ?? before.latePenalty,
    formats: args.format?.flatMap((list) => list.split(",")).map(readFormat) ?? before.formats,
  };
  const hasDeadline = due !== undefined || rules.roster?.some((line) => line.due !== undefined);
  if (rules.latePenalty && !hasDeadline)
    refuse("--late-penalty", rules.latePenalty, "there is no deadline; add --due");
  return rules;
}

/** Returns the time zone for counting late days: this machine's, or undefined if `due` has a different UTC offset. */
function zoneOfDays(due: string | undefined): string | undefined {
  const zone = localZone();
  return due === undefined || isWrittenIn(zone, due) ? zone : undefined;
}

function isEncoding(name: string): boolean {
  try {
    decodeText(Uint8Array.of(), name);
    return true;
  } catch {
    return false;
  }
}
