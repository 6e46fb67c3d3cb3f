import { select, text } from "@clack/prompts";
import { KataError } from "../../../../../graders/model/index.ts";

/** The author's answers, not yet validated. */
export interface KataAnswers {
  readonly chapter: string;
  readonly title: string;
  readonly level: string;
  readonly difficulty: string;
  readonly minutes: string;
  readonly plan: string;
  readonly kind: string;
}

const NEW_CHAPTER = "";
const CHOICES = {
  level: ["beginner", "intermediate", "advanced"],
  difficulty: ["1", "2", "3", "4", "5"],
  kind: [
    "data-structure",
    "policy",
    "state-machine",
    "codec",
    "calculator",
    "checker",
    "async",
    "simulation",
    "system",
  ],
} as const;

/**
 * Prompts for the values that the command line omitted.
 * @throws KataError `new-interrupted` on Ctrl-C
 */
export async function askForKata(
  slug: string,
  chapters: readonly string[],
  suggested: KataAnswers,
  given: Partial<KataAnswers>,
): Promise<KataAnswers> {
  const answer = async (question: Promise<string | symbol>): Promise<string> => {
    const value = await question;
    if (typeof value === "symbol") throw new KataError("new-interrupted", { slug });
    return value;
  };
  const type = (message: string, name: keyof KataAnswers): Promise<string> =>
    answer(text({ message, initialValue: suggested[name] }));
  const choose = (message: string, name: keyof typeof CHOICES): Promise<string> => {
    const options = CHOICES[name].map((value) => ({ value: value as string }));
    return answer(select({ message, options, initialValue: suggested[name] }));
  };
  const chapter = async (): Promise<string> => {
    const options = [
      ...chapters.map((value) => ({ value, label: value })),
      { value: NEW_CHAPTER, label: "a new chapter" },
    ];
    const chosen = await answer(select({ message: "Which chapter?", options, maxItems: 12 }));
    return chosen === NEW_CHAPTER ? type("Its name, in kebab-case", "chapter") : chosen;
  };
  return {
    title: given.title ?? (await type("Title: what it is, in a few words", "title")),
    chapter: given.chapter ?? (await chapter()),
    kind: given.kind ?? (await choose("What kind of kata?", "kind")),
    level: given.level ?? (await choose("Which difficulty?", "level")),
    difficulty: given.difficulty ?? (await choose("How difficult, from 1 to 5?", "difficulty")),
    minutes: given.minutes ?? (await type("Minutes for a prepared candidate", "minutes")),
    plan: given.plan ?? (await type("Place in the 35-day plan, week.day", "plan")),
  };
}
