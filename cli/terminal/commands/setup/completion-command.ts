import { readFileSync } from "node:fs";
import { findSystems, INCIDENT_EVENTS } from "../../../../graders/designs/index.ts";
import {
  findKata,
  findProperties,
  LEVEL_ORDER,
  readIndex,
} from "../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  KataError,
  type LibraryEntry,
} from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import { lessonNames, SKILLS, technologyNames } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { appPages } from "../../dialogues/app-pages.ts";
import type { ArgsOf } from "../args-of.ts";
import type { CommandEntry } from "../command-entry.ts";
import { completeWords, type Choices } from "./complete-words.ts";
import { SHELL_SCRIPTS } from "./shell-scripts.ts";
import type { COMPLETION } from "./usage.ts";

const SHELLS = Object.keys(SHELL_SCRIPTS);

/**
 * Prints a shell's completion script or, when that script calls it, the completions for the last
 * word.
 */
export async function run(
  ctx: CliContext,
  { shell, words = [] }: ArgsOf<typeof COMPLETION>,
  commands: readonly CommandEntry[],
): Promise<ExitCode> {
  if (shell === "words") {
    const index = await readIndex(ctx);
    const properties = await propertiesOf(ctx, index, words);
    const found = completeWords(words, commands, choicesOf(ctx, index, properties));
    ctx.stdout.write(found.map((word) => `${word}\n`).join(""));
    return EXIT.ok;
  }
  const known = SHELLS.find((name): name is keyof typeof SHELL_SCRIPTS => name === shell);
  if (known === undefined) {
    const why = `name one of ${SHELLS.join(", ")}`;
    if (shell === undefined)
      throw new KataError("missing-argument", {
        command: "completion",
        what: `a shell: ${SHELLS.join(", ")}`,
        example: "bash",
      });
    const value = `"${shell}"`;
    throw new KataError("bad-option", {
      option: "kata completion",
      value,
      why,
      command: "completion",
    });
  }
  ctx.stdout.write(SHELL_SCRIPTS[known]);
  return EXIT.ok;
}

/** The properties of the kata that the line names, if any. */
async function propertiesOf(
  ctx: CliContext,
  index: readonly LibraryEntry[],
  words: readonly string[],
): Promise<readonly string[]> {
  const slug = words.slice(0, -1).find((word) => index.some((entry) => entry.slug === word));
  if (slug === undefined) return [];
  const { paths } = await findKata(ctx, slug);
  return findProperties(readFileSync(paths.spec, "utf8")).map(({ id }) => id);
}

function choicesOf(
  ctx: CliContext,
  index: readonly LibraryEntry[],
  properties: readonly string[],
): Choices {
  return (kind) => {
    switch (kind) {
      case "slug":
      case "slugs":
        return index.map(({ slug }) => slug);
      case "reading":
        return ["glossary", "technologies", ...lessonNames(ctx.root), ...technologyNames(ctx.root)];
      case "property":
        return properties;
      case "difficulty":
        return LEVEL_ORDER;
      case "chapter":
        return [...new Set(index.map(({ chapter }) => chapter))];
      case "problem":
        return [...findSystems(findWorkspace(ctx.cwd)).keys()];
      case "event":
        return INCIDENT_EVENTS;
      case "skill":
        return Object.keys(SKILLS);
      case "open name":
        return appPages(ctx, index).map(([name]) => name);
      case "pack action":
        return ["add", "build", "list", "new", "remove"];
      case "shell":
        return SHELLS;
      case "reader":
        return ["answers", "candidate", "interviewer"];
      default:
        return undefined;
    }
  };
}
