import type { LibraryEntry } from "../../model/kata.ts";
import { isSolvableIn, type Language } from "../../model/language.ts";
import { isCoreKata } from "../syllabus/most-asked.ts";
import type { KataStanding } from "../../records/history/kata-record.ts";
import type { Records } from "../../records/history/records.ts";

/** What to do next, and with which kata. */
export interface NextKata {
  readonly slug: string;
  /** `grade`: an attempt is in progress. */
  readonly verb: "start" | "grade";
}

/**
 * Prefers the most recently started kata, then the easiest whose prerequisites are solved, then the
 * easiest overall. Katas in the user's language come first, and among them the core katas.
 */
export function chooseNext(
  entries: readonly LibraryEntry[],
  records: Records<KataStanding>,
  language: Language,
  except?: string,
): NextKata | undefined {
  const others = entries.filter(({ slug }) => slug !== except);
  const begun = katasInProgress(others, records)[0];
  if (begun !== undefined) return { slug: begun.kata, verb: "grade" };
  const known = new Set(entries.map(({ slug }) => slug));
  const isReady = ({ prerequisites }: LibraryEntry): boolean =>
    prerequisites.every((slug) => !known.has(slug) || records.of(slug).isSolved);
  const untried = others
    .filter(({ slug }) => records.of(slug).state === "new")
    .toSorted(
      (a, b) =>
        Number(isCoreKata(b)) - Number(isCoreKata(a)) ||
        a.difficulty - b.difficulty ||
        (a.slug < b.slug ? -1 : 1),
    );
  const possible = untried.filter((it) => isSolvableIn(language, it));
  const easiest = possible.find(isReady) ?? possible[0] ?? untried.find(isReady) ?? untried[0];
  return easiest === undefined ? undefined : { slug: easiest.slug, verb: "start" };
}

export function nextCommand({ slug, verb }: NextKata): string {
  return verb === "grade" ? `kata watch ${slug}` : `kata start ${slug}`;
}

/** The katas in progress among `entries`, most recently started first. */
export function katasInProgress(
  entries: readonly LibraryEntry[],
  records: Records<KataStanding>,
): KataStanding[] {
  return records.all.filter(
    ({ kata, isBegun }) => isBegun && entries.some(({ slug }) => slug === kata),
  );
}
