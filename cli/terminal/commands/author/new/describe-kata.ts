import { chapterFamilies, findKatas, kataPaths } from "../../../../../graders/katas/index.ts";
import { KataError, KataManifest } from "../../../../../graders/model/index.ts";
import type { CliContext } from "../../../../context.ts";
import { titleFromSlug } from "../../../dialogues/title-from-slug.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { AuthoredCollection } from "../authored-collection.ts";
import type { NEW } from "../usage.ts";
import type { KataAnswers } from "./ask.ts";
import type { NewKata } from "./kata-files.ts";
import {
  isNameTaken,
  scaffoldOf,
  type Scaffold,
} from "../../../../workspace/packs/authoring/scaffolds.ts";

const DEFAULTS = {
  level: "intermediate",
  difficulty: "3",
  minutes: "45",
  plan: "1.1",
  kind: "data-structure",
} as const;
const CLASS_NAME = /^[A-Z][A-Za-z0-9]*$/;

/**
 * Describes the new kata from the flags, then from prompts if there is a terminal, then from
 * defaults.
 * @throws KataError `kata-exists`, or `bad-option` for an answer that kata.json would not accept.
 */
export async function describeKata(
  ctx: CliContext,
  { root, pack }: Pick<AuthoredCollection, "root" | "pack">,
  args: ArgsOf<typeof NEW>,
): Promise<NewKata> {
  const { slug } = args;
  checkField("slug", "<slug>", slug);
  const katas = findKatas(root);
  const existing = katas.find((kata) => kata.slug === slug);
  if (existing !== undefined)
    throw new KataError("kata-exists", { slug, chapter: existing.chapter });
  const chapters = [...new Set(katas.map(({ chapter }) => chapter))];
  const [onlyChapter = ""] = chapters.length === 1 ? chapters : [];
  const suggested = { ...DEFAULTS, title: titleFromSlug(slug), chapter: onlyChapter };
  let given: Partial<KataAnswers> = args;
  if (ctx.isTty && ctx.stderrIsTty) {
    const { askForKata } = await import("./ask.ts");
    // The 35-day plan has only built-in katas, but every kata.json needs the field.
    const known = pack === undefined ? args : { plan: DEFAULTS.plan, ...args };
    given = await askForKata(slug, chapters, suggested, known);
  }
  const { chapter, title, level, difficulty, minutes, plan, kind } = { ...suggested, ...given };
  if (chapter === "" && given.chapter === undefined) {
    const what = `a chapter: a new one${chapters.length > 0 ? `, or one of ${chapters.join(", ")}` : ""}`;
    const example = `${slug} --chapter ${chapters[0] ?? "basics"}`;
    throw new KataError("missing-argument", { command: "author new", what, example });
  }
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(chapter)) {
    const why = `name one in kebab-case; there are ${chapters.join(", ") || "none yet"}`;
    throw badOption("--chapter", chapter, why);
  }
  const paths = kataPaths(root, chapter, slug);
  if (chapterFamilies(paths).includes(paths.specDir))
    throw badOption("<slug>", slug, `spec/${chapter}/${slug}/ is a family's folder`);
  checkField("kind", "--kind", kind);
  const scaffold = scaffoldOf(kind);
  const className = args.class ?? classNameOf(slug, scaffold);
  if (!CLASS_NAME.test(className)) {
    throw badOption("--class", className, "a class is named like BloomFilter");
  }
  if (isNameTaken(scaffold, className)) {
    throw badOption("--class", className, "the example uses that name for something else");
  }
  const kata = { slug, chapter, title, className, level, plan, kind };
  for (const field of ["title", "level", "plan"] as const) {
    checkField(field, `--${field}`, kata[field]);
  }
  const numbers = { difficulty: Number(difficulty), minutes: Number(minutes) };
  checkField("difficulty", "--difficulty", numbers.difficulty, difficulty);
  checkField("minutes", "--minutes", numbers.minutes, minutes);
  return { ...kata, ...numbers };
}

/** `bloom-filter` becomes `BloomFilter`. `map` and `2pc` need a prefix: `MyMap` and `My2pc`. */
function classNameOf(slug: string, scaffold: Scaffold): string {
  const name = slug
    .split("-")
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
    .join("");
  return CLASS_NAME.test(name) && !isNameTaken(scaffold, name) ? name : `My${name}`;
}

function checkField(
  field: keyof KataManifest,
  option: string,
  value: unknown,
  typed: unknown = value,
): void {
  const { error } = KataManifest.shape[field].safeParse(value);
  if (error === undefined) return;
  throw badOption(option, typed, error.issues.map(({ message }) => message).join("; "));
}

function badOption(option: string, value: unknown, why: string): KataError {
  const shown = value === "" ? "an empty value" : String(value);
  return new KataError("bad-option", { option, value: shown, why, command: "author new" });
}
