import { integerFrom } from "../integer-from.ts";
import { collect, JSON_OPTION, type Usage } from "../usage.ts";

const KATAS = {
  flags: "--katas <slugs>",
  help: "the katas, separated by commas; a pack's name stands for all of its katas",
} as const;
const DESIGNS = [
  {
    flags: "--designs <slugs>",
    help: "the design problems, separated by commas; a pack's name stands for all of its problems",
  },
  {
    flags: "--set <name=value>",
    help: "an assumption for every worksheet (repeatable)",
    parse: collect,
  },
] as const;
const OUT = {
  flags: "--out <folder>",
  help: "where to write (default: results, or the platform's name with setup)",
} as const;
const FRESH_SEED = {
  flags: "--fresh-seed <n>",
  help: "the class's second seed (default: drawn once)",
  parse: integerFrom("class grade", "--fresh-seed", { min: 0, max: 2 ** 31 - 1 }),
} as const;
const LATE_RULES = [
  { flags: "--due <time>", help: "the deadline, with a time zone: 2026-12-18T23:59Z" },
  {
    flags: "--late-penalty <percent>",
    help: "what each started day after the deadline costs (default: 0)",
    parse: integerFrom("class grade", "--late-penalty", { min: 0, max: 100 }),
  },
] as const;
const TABLES = [
  { flags: "--roster <file>", help: "a CSV file of the students, or your platform's export" },
  {
    flags: "--encoding <name>",
    help: "of a roster or a zip's names that are not in Unicode, such as shift_jis",
  },
  ...LATE_RULES,
  {
    flags: "--format <platform>",
    help: "also write for moodle, canvas or gradescope",
    parse: collect,
  },
  JSON_OPTION,
] as const;

export const CLASS = {
  name: "class",
  summary: "grade the submissions of a whole class",
  options: [],
  examples: [
    "kata class grade submissions/ --katas lru-cache,bloom-filter --out results/",
    "kata class report results/",
  ],
} as const satisfies Usage;

export const CLASS_GRADE = {
  name: "grade",
  positional: "<submissions>",
  summary: "grade a folder or zip of submissions; run it again to continue",
  options: [
    KATAS,
    ...DESIGNS,
    {
      flags: "--rulings <file>",
      help: "your overrides for worksheets, from worksheet grade --rulings",
    },
    { flags: "--regrade", help: "replace worksheets' grades from before an upgrade" },
    OUT,
    ...TABLES,
    {
      flags: "--jobs <n>",
      help: "how many to grade at a time (default: one per core, up to 8)",
      parse: integerFrom("class grade", "--jobs", { min: 1, max: 64 }),
    },
    { flags: "--shard <i/n>", help: "grade one part of the class; report merges the parts" },
    FRESH_SEED,
    { flags: "--no-budget", help: "grade only the properties, out of 70 points" },
    { flags: "--student <name>", help: "the folder is this one student's submission" },
    { flags: "--no-verify", help: "do not verify packs first: you have done it elsewhere" },
    { flags: "--without-bubblewrap", help: "do not ask if bubblewrap is missing" },
  ],
  examples: [
    "kata class grade submissions/ --katas lru-cache,bloom-filter --out results/",
    "kata class grade submissions/ --designs url-shortener,twitter",
    "kata class grade moodle.zip --katas lru-cache --roster grades.csv --format moodle",
    "kata class grade submissions/ --katas lru-cache --shard 1/4",
  ],
} as const satisfies Usage;

export const CLASS_REPORT = {
  name: "report",
  positional: "<results...>",
  summary: "write the tables again without grading, and merge shards",
  options: [OUT, ...TABLES],
  examples: [
    "kata class report results/ --due 2026-12-18T23:59Z --late-penalty 10",
    "kata class report shard-1/ shard-2/ --out results/",
  ],
} as const satisfies Usage;

export const CLASS_SETUP = {
  name: "setup",
  positional: "<platform>",
  summary: "write an autograder for gradescope, github-actions or student-repo",
  options: [KATAS, ...DESIGNS, OUT, FRESH_SEED, ...LATE_RULES, JSON_OPTION],
  examples: [
    "kata class setup gradescope --katas lru-cache,bloom-filter",
    "kata class setup github-actions --katas lru-cache --out ../grading",
  ],
} as const satisfies Usage;
