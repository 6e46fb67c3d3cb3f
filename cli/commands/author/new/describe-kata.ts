import {
  chapterFamilies,
  findKatas,
  KataManifest,
  KataError,
  kataPaths,
} from "../../../../graders/index.ts";
import type { CliContext } from "../../../context.ts";
import { titleFromSlug } from "../../../flows/title-from-slug.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { NEW } from "../usage.ts";
import type { KataAnswers } from "./ask.ts";
import { classNameOf, type NewKata } from "./kata-files.ts";

const DEFAULTS = {
  level: "intermediate",
  difficulty: "3",
  minutes: "45",
  plan: "1.1",
  kind: "data-structure",
} as const;

/**
 * Describes the new kata from the flags, then from prompts if there is a terminal, then from
 * defaults.
 * @throws KataError `kata-exists`, or `bad-option` for an answer that kata.json would not accept.
 */
export async function describeKata(
  ctx: CliContext,
  root: string,
  args: ArgsOf<typeof NEW>,
): Promise<NewKata> {
  const { slug } = args;
  checkField("slug", "<slug>", slug);
  const katas = findKatas(root);
  const existing = katas.find((kata) => kata.slug === slug);
  if (existing !== undefined)
    throw new KataError("kata-exists", { slug, chapter: existing.chapter });
  const chapters = [...new Set(katas.map(({ chapter }) => chapter))];
  const suggested = { ...DEFAULTS, title: titleFromSlug(slug), chapter: "" };
  let given: Partial<KataAnswers> = args;
  if (ctx.isTty && ctx.stderrIsTty) {
    const { askForKata } = await import("./ask.ts");
    given = await askForKata(slug, chapters, suggested, args);
  }
  const { chapter, title, level, difficulty, minutes, plan, kind } = { ...suggested, ...given };
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(chapter)) {
    const why = `name one in kebab-case; there are ${chapters.join(", ") || "none yet"}`;
    throw badOption("--chapter", chapter, why);
  }
  const paths = kataPaths(root, chapter, slug);
  if (chapterFamilies(paths).includes(paths.specDir))
    throw badOption("<slug>", slug, `spec/${chapter}/${slug}/ is a family's folder`);
  const className = args.class ?? classNameOf(slug);
  if (!/^[A-Z][A-Za-z0-9]*$/.test(className)) {
    throw badOption("--class", className, "a class is named like BloomFilter");
  }
  const kata = { slug, chapter, title, className, level, plan, kind };
  for (const field of ["title", "level", "plan", "kind"] as const) {
    checkField(field, `--${field}`, kata[field]);
  }
  const numbers = { difficulty: Number(difficulty), minutes: Number(minutes) };
  checkField("difficulty", "--difficulty", numbers.difficulty, difficulty);
  checkField("minutes", "--minutes", numbers.minutes, minutes);
  return { ...kata, ...numbers };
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
