import { existsSync } from "node:fs";
import { relative } from "node:path";
import {
  render,
  chapterPage,
  declarationsOf,
  kataPaths,
  withSlashes,
  type Pack,
} from "../../../../graders/index.ts";
import { titleFromSlug } from "../../../flows/title-from-slug.ts";

/** The values that the kata templates need. */
export interface NewKata {
  readonly slug: string;
  readonly chapter: string;
  readonly title: string;
  readonly className: string;
  readonly level: string;
  readonly difficulty: number;
  readonly minutes: number;
  readonly plan: string;
  readonly kind: string;
}

/** The path and content of each file of a new kata, in the order an author fills them in. */
export function kataFiles(root: string, kata: NewKata, pack?: Pack): ReadonlyMap<string, string> {
  const { slug, chapter } = kata;
  const paths = kataPaths(root, chapter, slug, pack);
  const names = Object.fromEntries(
    Object.entries(kata).map(([name, value]) => [name, String(value)]),
  );
  const stubOfSpec = withSlashes(relative(paths.specDir, paths.stub));
  // Older versions read the flat layout, and they require `seeds` in the manifest.
  const isFlat = paths.isFlat ? "true" : "";
  const data = { ...names, chapterTitle: titleFromSlug(chapter), stubOfSpec, isFlat };
  const stub = render("kata/stub.ts.hbs", data);
  const fill = (template: string): string =>
    render(`kata/${template}.hbs`, { ...data, stub: declarationsOf(stub).trimEnd() });
  const page = chapterPage(root, chapter);
  return new Map([
    [paths.manifest, fill("kata.json")],
    [paths.stub, stub],
    [paths.statement, fill("README.md")],
    [paths.examples, fill("examples.test.ts")],
    [paths.spec, fill("spec.ts")],
    [paths.reference, fill("solution.ts")],
    pack?.format === 1
      ? [`${paths.wrongDir}/first-character.ts`, fill("wrong.ts")]
      : [paths.mistakes, fill("MISTAKES.md")],
    [`${paths.altDir}/arrays.ts`, fill("alt.ts")],
    [paths.bench, fill("bench.ts")],
    [paths.notes, fill("NOTES.md")],
    ...(existsSync(page) ? [] : [[page, fill("chapter.md")] as const]),
  ]);
}

/** `bloom-filter` as a class: `BloomFilter`. */
export function classNameOf(slug: string): string {
  return slug
    .split("-")
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
    .join("");
}
