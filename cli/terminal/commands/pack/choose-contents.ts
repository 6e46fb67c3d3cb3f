import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { pathFrom, withSlashes } from "../../../../graders/files/index.ts";
import { chapterPage } from "../../../../graders/katas/index.ts";
import { type Kata, KataError, nameOf } from "../../../../graders/model/index.ts";
import {
  EXAMPLE_KATA,
  exampleKata,
  exampleReading,
  withoutExample,
} from "../../../workspace/packs/contents/example-parts.ts";
import { isEmpty, type PackContents } from "../../../workspace/packs/contents/pack-contents.ts";

interface ChosenContents {
  readonly contents: PackContents;
  /** What the author may not expect to be in the copy, or to be missing from it. */
  readonly notes: readonly string[];
}

/**
 * What students get of a pack. The example's lesson and cards go with the example kata.
 * @throws KataError `pack-not-built` if they would get none of the author's work
 */
export function chooseContents(all: PackContents, cwd: string): ChosenContents {
  const { pack, drafts } = all;
  const example = exampleKata(all);
  const own = withoutExample(all);
  const draftFiles = drafts.map(({ paths }) => `\n  ${pathFrom(cwd, paths.manifest)}`).join("");
  const howToPublish = `To hand out a draft, set "status": "stable" in its file:${draftFiles}`;
  const lessons = own.lessonsAndCards.lessons.filter(
    (name) => !drafts.some((draft) => draft.chapter === nameOf(name) && hasBareChapterPage(draft)),
  );
  const ready = { ...own, lessonsAndCards: { ...own.lessonsAndCards, lessons } };
  if (drafts.length > 0 && isEmpty(ready)) {
    const rest = example === undefined ? "" : ", so students would get only the example";
    const why = `${draftsText(drafts)}${rest}`;
    throw new KataError("pack-not-built", { namespace: pack.namespace, why, next: howToPublish });
  }
  if (example === undefined && isEmpty(own)) {
    const why = "it has only what is left of the example";
    const next = "Add a kata: kata author new my-kata";
    throw new KataError("pack-not-built", { namespace: pack.namespace, why, next });
  }
  const notes = drafts.length > 0 ? [`Not in it: ${draftsText(drafts)}.\n${howToPublish}`] : [];
  if (example !== undefined) return { contents: all, notes: [...notes, exampleNote(example)] };
  // The lesson and the cards may still fit a kata that was made from the example.
  if (all.katas.some(({ slug }) => nameOf(slug) === EXAMPLE_KATA)) return { contents: all, notes };
  const reading = exampleReading(all);
  if (reading.length > 0)
    notes.push(`Not in it, since they still have the example's text: ${reading.join(", ")}`);
  return { contents: own, notes };
}

/** A page without sections only introduces the chapter's katas, and is no reason to build. */
function hasBareChapterPage({ root, chapter }: Kata): boolean {
  return !/^## /m.test(readFileSync(chapterPage(root, chapter), "utf8"));
}

function draftsText(drafts: readonly Kata[]): string {
  const names = drafts.map(({ slug }) => nameOf(slug)).join(", ");
  return `${names} ${drafts.length === 1 ? "is still a draft" : "are still drafts"}`;
}

function exampleNote({ slug, root, paths }: Kata): string {
  const folders = [paths.kataDir, paths.solutionDir, paths.isFlat ? paths.spec : paths.specDir];
  return [
    `${nameOf(slug)} is the example that came with the pack. To hand out the pack without`,
    "it and its lesson and cards, delete these and build again:",
    ...folders.map((folder) => `  ${withSlashes(relative(root, folder))}`),
  ].join("\n");
}
