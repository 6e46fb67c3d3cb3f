import { existsSync } from "node:fs";
import { join } from "node:path";
import { docsPage } from "../../../files/docs-page.ts";
import type { Finding } from "../../../model/finding.ts";
import { suggest } from "../../../model/suggest.ts";
import { CATALOG } from "../../advice/wording/catalog.ts";
import { CHECK_GUIDES, RULE_MESSAGES } from "../../rules/look-up.ts";
import type { RuleMessages } from "../../rules/rule.ts";
import {
  folderOf,
  readDefinitionFile,
  WALK_THROUGH_FILE,
} from "../../problem/read-definition-file.ts";
import type { System } from "../../problem/system.ts";
import { wordsOf } from "../../text/words.ts";
import { SCRIPT_CHECK } from "../../walk-through/section-script.ts";
import { filesIn } from "./authors-files.ts";
import { allQuestions } from "../../problem/all-questions.ts";

/** The checks that `fails:` can name in every design problem. */
export const GENERAL_CHECKS: readonly string[] = [...CHECK_GUIDES]
  .filter(([, { isPerItem }]) => isPerItem !== true)
  .map(([id]) => id);

/** The value of `rule:` for a flaw drill whose flaw kata does not compute. */
export const OUR_JUDGMENT = "our-judgment";

const MAX_SUGGESTIONS = 3;
const MIN_WORD_LETTERS = 4;
const UNSURE_OF_CHECK =
  ' Most rules about one request belong to "request.<id>". If you name any real check, verification lists those that the design fails.';

/** Adds findings for unknown check and rule IDs in an author's files, merged with any finding on the same line. */
export function withUnknownIds(
  definitionFile: string,
  system: System,
  findings: readonly Finding[],
): Finding[] {
  // If verification passed, every ID matched a real failure, and so exists.
  if (findings.length === 0) return [];
  const unknown = findUnknownIds(definitionFile, system);
  return [
    ...findings.map((finding) => {
      const cause = unknown.find((it) => isSameLine(it, finding));
      return cause ? { ...finding, message: `${cause.message} ${finding.message}` } : finding;
    }),
    ...unknown.filter((it) => !findings.some((finding) => isSameLine(it, finding))),
  ];
}

/** Whether the check after `fails:`, or the rule after `rule:`, exists. */
export function isKnownId(key: "fails" | "rule", id: string, system: System): boolean {
  return key === "rule" ? Object.hasOwn(CATALOG, id) : checksOf(system).includes(id);
}

function isSameLine(a: Finding, b: Finding): boolean {
  return a.file === b.file && a.line === b.line;
}

function findUnknownIds(definitionFile: string, system: System): Finding[] {
  const folder = folderOf(definitionFile);
  const wrong = filesIn(join(folder, "wrong-designs")).map((name) => join("wrong-designs", name));
  const fix = `All IDs are listed in ${docsPage("authoring/rule-ids.md")}`;
  return [...wrong, WALK_THROUGH_FILE, "flaws.md"]
    .map((name) => join(folder, name))
    .filter((file) => existsSync(file))
    .flatMap((file) =>
      readDefinitionFile(file, system.slug)
        .split("\n")
        .flatMap((written, at) => {
          if (file.endsWith(WALK_THROUGH_FILE) && written.trim() === `fails: ${SCRIPT_CHECK}`)
            return [];
          const message = whyUnknown(written, system);
          return message === undefined ? [] : { check: "ids", file, line: at + 1, message, fix };
        }),
    );
}

function whyUnknown(line: string, system: System): string | undefined {
  const [, key, id = ""] = /^(fails|rule):\s*(.*\S)/.exec(line) ?? [];
  if (key === undefined) return undefined;
  if (key === "rule")
    return Object.hasOwn(CATALOG, id) || id === OUR_JUDGMENT
      ? undefined
      : `There is no rule "${id}".${nearText(id, findingIds())}`;
  const checks = checksOf(system);
  if (checks.includes(id)) return undefined;
  return Object.hasOwn(CATALOG, id)
    ? `"${id}" is a rule, which belongs after "rule:". "fails:" names a check.`
    : `This problem has no check "${id}".${nearText(id, checks) || UNSURE_OF_CHECK}`;
}

function checksOf({ design, operations }: System): string[] {
  return [
    ...GENERAL_CHECKS,
    ...Object.keys(design?.requests ?? {}).map((id) => `request.${id}`),
    ...Object.keys(allQuestions(design)).map((id) => `question.${id}`),
    ...Object.keys(design?.incidents ?? {}).map((id) => `incident.${id}`),
    ...(design?.challenges ?? []).flatMap(({ id, scenarios }) => (scenarios ? `run.${id}` : [])),
    ...operations.map(({ id }) => `api.${id}`),
  ];
}

/** Suggests IDs that are spelled like the guess or share a word with it, since wrong IDs are rarely just typos. */
function nearText(guess: string, ids: readonly string[]): string {
  const isLong = (word: string): boolean => word.length >= MIN_WORD_LETTERS;
  const guessed = wordsOf(guess).filter(isLong);
  const sharedLetters = (id: string): number =>
    wordsOf(id)
      .filter(
        (word) => isLong(word) && guessed.some((it) => it.includes(word) || word.includes(it)),
      )
      .join("").length;
  const related = ids
    .filter((id) => sharedLetters(id) > 0)
    .toSorted((a, b) => sharedLetters(b) - sharedLetters(a));
  const near = [...new Set([suggest(guess, ids) ?? [], related].flat())]
    .slice(0, MAX_SUGGESTIONS)
    .map((id) => `"${id}"`);
  const list = new Intl.ListFormat("en", { type: "disjunction" }).format(near);
  return near.length === 0 ? "" : ` Did you mean ${list}?`;
}

/** The IDs that `rule:` can name: all messages except questions. */
export function findingIds(messages: RuleMessages = RULE_MESSAGES): string[] {
  return Object.keys(messages).filter((id) => !id.startsWith("ask-"));
}
