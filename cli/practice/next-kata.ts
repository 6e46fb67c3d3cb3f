import { type LibraryEntry, readIndex } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import type { KataStanding } from "../record/kata-record.ts";
import { type Records, skimRecords } from "../record/records.ts";

/** What to do next, and with which kata. */
export interface NextKata {
  readonly slug: string;
  /** `grade`: there is an attempt that did not pass yet. */
  readonly verb: "start" | "grade";
}

/** The kata to go on with, other than `besides`; undefined when every one is passed or given up. */
export async function nextKata(ctx: CliContext, besides?: string): Promise<NextKata | undefined> {
  const index = (await readIndex(ctx)).filter(({ status }) => status !== "draft");
  return chooseNext(index, skimRecords(ctx), besides);
}

/**
 * The kata that was begun last comes first, then the easiest whose prerequisites are passed, then the
 * easiest of all.
 */
export function chooseNext(
  entries: readonly LibraryEntry[],
  records: Records<KataStanding>,
  besides?: string,
): NextKata | undefined {
  const others = entries.filter(({ slug }) => slug !== besides);
  const begun = begunOf(others, records)[0];
  if (begun !== undefined) return { slug: begun.kata, verb: "grade" };
  const known = new Set(entries.map(({ slug }) => slug));
  const isReady = ({ prerequisites }: LibraryEntry): boolean =>
    prerequisites.every((slug) => !known.has(slug) || records.of(slug).state === "passed");
  const [easiest] = others
    .filter(({ slug }) => records.of(slug).state === "new")
    .toSorted(
      (a, b) =>
        Number(isReady(b)) - Number(isReady(a)) ||
        a.difficulty - b.difficulty ||
        (a.slug < b.slug ? -1 : 1),
    );
  return easiest === undefined ? undefined : { slug: easiest.slug, verb: "start" };
}

/** What to type to go on. */
export function nextCommand({ slug, verb }: NextKata): string {
  return verb === "grade" ? `kata watch ${slug}` : `kata start ${slug}`;
}

/** Those of some katas that are begun, the one that was begun last first. */
export function begunOf(
  entries: readonly LibraryEntry[],
  records: Records<KataStanding>,
): KataStanding[] {
  return records.all.filter(
    ({ kata, isBegun }) => isBegun && entries.some(({ slug }) => slug === kata),
  );
}
