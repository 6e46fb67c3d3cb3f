import { languageFrom } from "../language-from.ts";
import { JSON_OPTION, type Usage } from "../usage.ts";

export const AUTHOR = {
  name: "author",
  summary: "write and verify your own katas",
  options: [],
  examples: ["kata author where lru-cache", "kata author verify my-kata"],
} as const satisfies Usage;

export const NEW = {
  name: "new",
  positional: "<slug>",
  summary: "start a new kata from a working example of its kind",
  options: [
    { flags: "--chapter <name>", help: "the chapter it belongs to" },
    { flags: "--title <text>", help: "what it is, in a few words" },
    { flags: "--level <difficulty>", help: "beginner, intermediate or advanced" },
    { flags: "--difficulty <n>", help: "the difficulty as a number, from 1 to 5" },
    { flags: "--minutes <n>", help: "time for a prepared candidate" },
    { flags: "--plan <week.day>", help: "place in the 35-day plan" },
    {
      flags: "--kind <kind>",
      help: "picks the example: data-structure, policy, state-machine, codec, calculator, checker, async, simulation or system",
    },
    { flags: "--class <Name>", help: "the class that a candidate writes, if the example has one" },
  ],
  examples: [
    "kata author new my-kata --chapter caching",
    "kata author new my-kata --chapter caching --level beginner --minutes 20",
    "kata author new my-kata --chapter caching --kind async",
  ],
} as const satisfies Usage;

export const VERIFY = {
  name: "verify",
  positional: "[slugs...]",
  summary: "check that a kata or a pack accepts correct answers and catches wrong ones",
  options: [
    { flags: "--all", help: "check every kata" },
    { flags: "--changed", help: "check the katas that changed since the base commit" },
    {
      flags: "--unproven",
      help: "check the katas that changed since they were last fully verified",
    },
    {
      flags: "--quick",
      help: "one seed and no budgets: takes seconds, but is not full verification",
    },
    { flags: "--matrix", help: "try every property on every wrong answer, and shrink (slow)" },
    {
      flags: "--language <name>",
      help: "check only typescript or only python",
      parse: languageFrom("author verify"),
      conflicts: ["mutants", "sameAs", "matrix", "html"],
    },
    { flags: "--base <ref>", help: "the commit to compare property IDs with" },
    { flags: "--fresh", help: "verify again, ignoring cached results" },
    {
      flags: "--same-as <commit>",
      help: "carry over scores from this commit if all verdicts are the same",
    },
    {
      flags: "--html <file>",
      help: "write a report showing which property catches which mistake",
    },
    { flags: "--junit <file>", help: "write the findings as JUnit XML" },
    { flags: "--mutants", help: "run mutation tests on the reference" },
    { flags: "--equivalent <id>", help: "mark this mutant as equivalent" },
    { flags: "--reason <why>", help: "why it is equivalent" },
    JSON_OPTION,
  ],
  examples: [
    "kata author verify my-kata",
    "kata author verify --quick",
    "kata author verify --changed",
    "kata author verify --mutants my-kata",
  ],
} as const satisfies Usage;

export const MISTAKE = {
  name: "mistake",
  positional: "<slug> [file-or-id]",
  summary: "add, show or rebase the wrong answers of a kata",
  options: [
    { flags: "--bug <sentence>", help: "with a file: what is wrong (default: its @bug tag)" },
    { flags: "--id <id>", help: "with a file: the id of the entry (default: the file's name)" },
    { flags: "--replace", help: "with a file: replace the entry that has this id" },
    { flags: "--out <file>", help: "with an id: write the whole module, to debug or grade it" },
    { flags: "--rebase", help: "rewrite the edits after a correct answer has changed" },
    JSON_OPTION,
  ],
  examples: [
    "kata author mistake lru-cache",
    'kata author mistake lru-cache broken.ts --bug "Evicts too late."',
    "kata author mistake lru-cache one-early --out one-early.ts",
    "kata author mistake lru-cache --rebase",
  ],
} as const satisfies Usage;

export const DOCS = {
  name: "docs",
  positional: "[slug]",
  summary: "update the generated parts of the docs",
  options: [
    { flags: "--check", help: "write nothing; exit 1 when something is out of date" },
    { flags: "--python", help: "only the Python stubs, tasks and interfaces (quick)" },
  ],
  examples: [
    "kata author docs",
    "kata author docs lru-cache   only its task",
    "kata author docs --check",
  ],
} as const satisfies Usage;

export const WHERE = {
  name: "where",
  positional: "<slug> [property]",
  summary: "find the files and lines behind a kata",
  options: [JSON_OPTION],
  examples: ["kata author where lru-cache", "kata author where lru-cache update-is-use"],
} as const satisfies Usage;
