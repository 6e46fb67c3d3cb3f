import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync, Visitor } from "rolldown/utils";
import { expect, test } from "vitest";
import { filesUnder } from "../graders/files/files-under.ts";
import { PACKAGE_ROOT } from "../graders/files/package-root.ts";

/** Words that users should not read. The glossary has the words to use instead. */
const RETIRED = [
  "(?:a|the|this|your|answer|blank|new|older|whole) sheets?",
  "design tasks?",
  "(?:design|mock|coding|timed|scaling) rounds?",
  "(?:design|that|not) (?:holds?|held) up(?! to)",
  "earns? no(?:thing)?",
  "like steps",
  "idea holds",
  "right (?:answer|design)s?",
  "(?:requests|reads|writes|calls|messages|times) a second",
  "rude caller",
  "anew",
  // A level is one part of a coding kata. These are its other senses: seniority, difficulty and a stage.
  "(?:mid|senior|staff|beginner|intermediate|advanced|my|your|which) level",
  "(?:solves?|count) this level",
  "level by level",
  "(?:scope|draw|trace|review|defend) stage",
  // A statement is a step in SQL or Redis. What a kata asks for is its task.
  "(?:kata's|exercise's|read a|hints to the) statement",
];
/** A value or an option's placeholder that is called a level, as in `${seniority} level` and `--level <level>`. */
const VALUE_AS_LEVEL = /(?<=^|\}) level(?:[.,`<]| or | in |$)|<level>/gm;
/** Patterns for paraphrases of standard terms: reject, response, respond and per second. */
const PARAPHRASES = [
  "refus(?:es?|ed|ing)(?=[\\s.?,:])(?! connections)",
  "(?:before|when|once) (?:it|the server) answers",
  "(?:stops?|keeps?) answering",
  "answers? with \\d+",
  "(?:requests|reads|writes|calls|messages|times) a second",
];
/**
 * More paraphrases (of response, waiting room and one at a time). They are allowed in design problems, which have a
 * component named Line service, and models that write answers.
 */
const PARAPHRASES_OUTSIDE_PROBLEMS = [
  "(?:gets?|got|has) (?:no|an|its) answer",
  "(?:stale|private|timely|empty) answers?",
  "line service",
  "takes? turns",
];
const ANY_RETIRED = anyOf(RETIRED);
const ANY_PARAPHRASE = anyOf([...PARAPHRASES, ...PARAPHRASES_OUTSIDE_PROBLEMS]);
const PARAPHRASE_IN_PROBLEM = anyOf(PARAPHRASES);
const PROBLEM_TEXT = /systems[\\/][^\\/]+(?:\.json|[\\/](?:walk-through|flaws)\.md)$/;
/** Lines that are exempt from the check: IDs are stored and steps are graded, so neither can be reworded. */
const ID_OR_STEP = /^(?:id|at): .*|^.*(?:->>|-\)).*/gm;
/** The keys of a definition that hold words to recognize. */
const NOT_PROSE = new Set(["any", "concept", "synonyms", "quotedAs"]);
const LESSON_TEXT = /katas\/(?:technologies\/.+|[^/]+\/README\.md|(?:[^/]+\/)?cards\.yaml)$/;
const NOT_SHIPPED = /\.test\.|[\\/]fixtures[\\/]|cli[\\/]dev[\\/]/;

function anyOf(patterns: readonly string[]): RegExp {
  return new RegExp(`\\b(?:${patterns.join("|").replaceAll(" ", "\\s+")})\\b`, "gi");
}

function retiredWordsIn(file: string, source: string, retired = ANY_RETIRED): string[] {
  if (source.match(retired) === null) return [];
  const texts: string[] = [];
  new Visitor({
    Literal: ({ value }) => void (typeof value === "string" && texts.push(value)),
    TemplateElement: ({ value }) => void texts.push(value.raw),
    JSXText: ({ value }) => void texts.push(value),
  }).visit(parseSync(file, source).program);
  return texts.flatMap((text) => text.match(retired) ?? []);
}

function retiredWordsUnder(folder: string, retired: RegExp): string[] {
  return filesUnder(join(PACKAGE_ROOT, folder))
    .filter((file) => /\.tsx?$/.test(file) && !NOT_SHIPPED.test(file.slice(PACKAGE_ROOT.length)))
    .flatMap((file) =>
      retiredWordsIn(file, readFileSync(file, "utf8"), retired).map((word) => `${file}: ${word}`),
    );
}

function proseOfProblem(file: string): string {
  const text = readFileSync(file, "utf8");
  if (file.endsWith(".md")) return text.replace(ID_OR_STEP, "");
  const definition: unknown = JSON.parse(text, (key, value) => {
    if (NOT_PROSE.has(key)) return undefined;
    // Skips a follow-up's `ask`: it has no ID, so its text identifies it and cannot be reworded.
    return key === "followUp" ? { ...value, ask: undefined } : value;
  });
  return JSON.stringify(definition);
}

test("strings, templates and JSX are searched, but comments are not", () => {
  const source = '/* anew */ f("Your sheet", `a design task`, <p>It earns no points</p>)';
  expect(retiredWordsIn("a.tsx", source)).toEqual(["Your sheet", "design task", "earns no"]);
});

test.for(["cli", "graders"])("no text in %s has a retired word", (folder) => {
  expect(retiredWordsUnder(folder, ANY_RETIRED)).toEqual([]);
});

test.for(["cli", "graders"])(
  "no text in %s calls a seniority or a difficulty a level",
  (folder) => {
    expect(retiredWordsUnder(folder, VALUE_AS_LEVEL)).toEqual([]);
  },
);

test.for([
  "graders/designs/rules",
  "graders/designs/incidents",
  "graders/designs/execute/replay",
  "graders/study/drills",
  "cli/app/whiteboard",
  "cli/ui/figures",
  "cli/ui/guide",
])("no text about designs in %s paraphrases the field's word", (folder) => {
  expect(retiredWordsUnder(folder, ANY_PARAPHRASE)).toEqual([]);
});

test("no lesson, card or technology page paraphrases the field's word", () => {
  const files = filesUnder(join(PACKAGE_ROOT, "katas")).filter((file) =>
    LESSON_TEXT.test(file.slice(PACKAGE_ROOT.length).replaceAll("\\", "/")),
  );
  const found = files.flatMap((file) => {
    // Skips headings, which are part of page addresses and cannot be reworded.
    const prose = readFileSync(file, "utf8").replace(/^#.*/gm, "");
    return (prose.match(ANY_PARAPHRASE) ?? []).map((word) => `${file}: ${word}`);
  });
  expect(files.length).toBeGreaterThan(50);
  expect(found).toEqual([]);
});

test("no walk-through, flaw drill or definition paraphrases the field's word", () => {
  const files = filesUnder(join(PACKAGE_ROOT, "templates/worksheets/systems")).filter((file) =>
    PROBLEM_TEXT.test(file),
  );
  const found = files.flatMap((file) =>
    (proseOfProblem(file).match(PARAPHRASE_IN_PROBLEM) ?? []).map((word) => `${file}: ${word}`),
  );
  expect(files.length).toBeGreaterThan(100);
  expect(found).toEqual([]);
});
