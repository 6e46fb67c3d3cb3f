import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { render, withSlashes } from "../../../../../graders/files/index.ts";
import {
  chapterPage,
  declarationsOf,
  kataPaths,
  pageAsModules,
} from "../../../../../graders/katas/index.ts";
import type { Pack } from "../../../../../graders/model/index.ts";
import { titleFromSlug } from "../../../dialogues/title-from-slug.ts";
import { EXAMPLE_MARK } from "../../../../workspace/packs/authoring/kata-templates.ts";
import {
  answersOf,
  scaffoldOf,
  templateOf,
} from "../../../../workspace/packs/authoring/scaffolds.ts";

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
  const isBuiltIn = pack === undefined ? "true" : "";
  // In a pack, a new kata starts as stable, because the pack's build already skips katas that are still the example.
  const status = pack === undefined ? "draft" : "stable";
  const mark = pack === undefined ? "" : `${EXAMPLE_MARK}\n`;
  const data = {
    ...names,
    status,
    chapterTitle: titleFromSlug(chapter),
    stubOfSpec,
    isBuiltIn,
  };
  const scaffold = scaffoldOf(kata.kind);
  const stub = render(templateOf(scaffold, "stub.ts"), data);
  const fill = (name: string): string =>
    render(templateOf(scaffold, name), { ...data, stub: declarationsOf(stub).trimEnd() });
  const answers = new Map(answersOf(scaffold).map((name) => [name, fill(name)]));
  const stubOfWrong = withSlashes(relative(paths.wrongDir, paths.stub));
  // A format 1 pack gets one module per mistake, because the kata versions that read it do not know MISTAKES.md.
  const mistakes =
    pack?.format === 1
      ? [...pageAsModules(fill("MISTAKES.md"), answers, stubOfWrong)].map(
          ([id, source]) => [join(paths.wrongDir, `${id}.ts`), source] as const,
        )
      : [[paths.mistakes, fill("MISTAKES.md")] as const];
  const page = chapterPage(root, chapter);
  return new Map([
    [paths.manifest, fill("kata.json")],
    [paths.stub, stub],
    [paths.statement, fill("README.md")],
    [paths.examples, fill("examples.test.ts")],
    [paths.spec, mark + fill("spec.ts")],
    ...[...answers].map(([name, source]) => [join(paths.solutionDir, name), source] as const),
    ...mistakes,
    ...(kata.kind === "system" ? [] : [[paths.bench, fill("bench.ts")] as const]),
    [paths.notes, fill("NOTES.md")],
    ...(existsSync(page) ? [] : [[page, fill("chapter.md")] as const]),
  ]);
}
