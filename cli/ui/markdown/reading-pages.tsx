import type { Lesson } from "../../../graders/study/index.ts";
import { staticPage } from "../page/static-page.tsx";
import { Markdown } from "./markdown.tsx";
import { readPictures } from "./read-pictures.ts";

/** A lesson or a statement as one file. Its links to other files become plain words. */
export function textPage(text: string): string {
  return staticPage(
    /^#+ (.*)/m.exec(text)?.[1] ?? "kata",
    <article className="reading">
      <Markdown document={{ text, pictures: readPictures(text) }} />
    </article>,
  );
}

/** A list of the lessons and then the lessons themselves, as one file. */
export function allLessonsPage(lessons: readonly Lesson[]): string {
  const links = lessons.map(({ name }) => ({
    href: `../${name}/README.md`,
    address: `lesson-${name}`,
  }));
  const list = lessons.map(
    ({ name, title, minutes }) => `1. [${title}](../${name}/README.md), ${minutes} minutes`,
  );
  const contents = { name: "list", markdown: `# Lessons\n\n${list.join("\n")}` };
  return staticPage(
    "Lessons",
    [contents, ...lessons].map(({ name, markdown: text }) => (
      <article key={name} id={`lesson-${name}`} className="reading">
        <Markdown document={{ text, links, pictures: readPictures(text) }} />
      </article>
    )),
  );
}
