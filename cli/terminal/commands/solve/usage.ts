import { integerFrom } from "../integer-from.ts";
import { languageFrom } from "../language-from.ts";
import { JSON_OPTION, type Usage } from "../usage.ts";

/** Options of `kata grade` that make sense only for a single attempt. */
export const ONE_ATTEMPT = [
  "file",
  "only",
  "seed",
  "runs",
  "replay",
  "budget",
  "pins",
  "html",
] as const;

const AS_TRACE = { trace: true } as const;

export const START = {
  name: "start",
  positional: "<slug>",
  summary: "write a stub and example tests; overwrites nothing",
  options: [
    {
      flags: "--language <name>",
      help: "typescript or python; your choice is remembered",
      parse: languageFrom("start"),
    },
    { flags: "--dir <folder>", help: "put it there instead of in attempts/" },
    { flags: "--again", help: "start over; your work is backed up" },
    { flags: "--all-levels", help: "for a kata with levels: all at once" },
    { flags: "--vscode", help: "also write launch and task settings for VS Code" },
    {
      flags: "--timed <minutes>",
      help: "start an interview timer; you may run over",
      parse: integerFrom("start", "--timed", { min: 1, max: 600 }),
    },
  ],
  examples: [
    "kata start bloom-filter",
    "kata start bloom-filter --again",
    "kata start lru-cache --language python",
  ],
} as const satisfies Usage;

export const SHOW = {
  name: "show",
  positional: "[slug] [section]",
  summary: "read a task, a lesson or the glossary",
  options: [
    {
      flags: "--html",
      help: "open it in the browser, with its pictures; the page goes to lessons/",
    },
    { flags: "--all-levels", help: "for a kata with levels: also those that are not open yet" },
    { flags: "--rules", help: "print the rules and budgets without the task and its interface" },
    { flags: "--raw", help: "print the raw Markdown, including hints" },
  ],
  examples: [
    "kata show bloom-filter",
    "kata show bloom-filter --rules",
    "kata show caching --html",
    "kata show caching stale      one section",
    "kata show technologies       the pages on products, such as redis",
    "kata show kit                the API of kata/kit",
    "kata show glossary           the words on the screen",
    "kata show glossary replay    one of them",
    "kata show bloom-filter --raw > bloom-filter.md",
  ],
} as const satisfies Usage;

export const TEST = {
  name: "test",
  positional: "[slug] [filters...]",
  summary: "run the example tests and your own, without a score",
  options: [
    { flags: "--watch", help: "rerun on every save" },
    { flags: "-t, --testNamePattern <pattern>", help: "only tests whose name matches" },
  ],
  examples: [
    "kata test lru-cache --watch",
    "kata test -t evicts",
    "kata test mine.test.ts -- --bail 1    any option of vitest",
  ],
} as const satisfies Usage;

export const WATCH = {
  name: "watch",
  positional: "[slug]",
  summary: "grade on every save",
  options: [{ flags: "--poll", help: "poll for changes, such as on a network drive" }],
  examples: ["kata watch bloom-filter"],
} as const satisfies Usage;

export const GRADE = {
  name: "grade",
  positional: "[slug]",
  summary: "score your attempt for correctness and performance",
  options: [
    { flags: "--file <path>", help: "grade this file instead of the one in attempts/" },
    { flags: "--only <property>", help: "check only this property" },
    {
      flags: "--seed <n>",
      help: "seed for the random inputs",
      parse: integerFrom("grade", "--seed", { min: -(2 ** 31), max: 2 ** 31 - 1 }),
    },
    {
      flags: "--runs <n>",
      help: "number of random inputs per property",
      parse: integerFrom("grade", "--runs", { min: 1, max: 1_000_000 }),
    },
    { flags: "--replay <token>", help: "replay one failure from a report" },
    { flags: "--no-budget", help: "skip the performance budgets" },
    {
      flags: "--no-pins",
      help: "random inputs only, without the fixed test cases (for authors)",
    },
    {
      flags: "--outdated",
      help: "regrade the attempts whose kata changed in an upgrade",
      conflicts: ONE_ATTEMPT,
    },
    { flags: "--all", help: "print every failure in full; without a slug, regrade every attempt" },
    { flags: "--html <file>", help: "also write an HTML report with diagrams" },
    JSON_OPTION,
  ],
  examples: [
    "kata grade bloom-filter",
    "kata grade            in attempts/bloom-filter",
    "kata grade bloom-filter --only no-false-negatives",
    "kata grade bloom-filter --all",
    "kata grade --outdated",
  ],
} as const satisfies Usage;

export const DEBUG = {
  name: "debug",
  positional: "[slug]",
  summary: "step through a failure, or trace a cluster's events",
  options: [
    { flags: "--replay <token>", help: "this failure from a report (default: the most telling)" },
    { flags: "--test <name>", help: "the test whose name contains this text" },
    { flags: "--file <path>", help: "debug this file instead of the one in attempts/" },
    { flags: "--no-step", help: "in a cluster, do not pause before each event" },
    {
      flags: "--trace",
      help: "print a cluster's events instead: the example run, or the failure of --replay",
      conflicts: ["test", "step"],
    },
    { flags: "--mine", help: "trace your attempt instead of our solution", implies: AS_TRACE },
    {
      flags: "--mermaid",
      help: "print the trace as the source of a Mermaid diagram",
      implies: AS_TRACE,
    },
    {
      flags: "--html <file>",
      help: "also write the trace as a page to step through",
      implies: AS_TRACE,
    },
    { flags: "--json", help: "print the trace as JSON", implies: AS_TRACE },
  ],
  examples: [
    "kata debug",
    'kata debug lru-cache --test "evicts"',
    "kata debug raft-election --trace",
  ],
} as const satisfies Usage;

export const HINT = {
  name: "hint",
  positional: "[slug]",
  summary: "show the next hint, one at a time",
  options: [],
  examples: ["kata hint bloom-filter"],
} as const satisfies Usage;

export const REVIEW = {
  name: "review",
  positional: "[slug]",
  summary: "once solved: our solution, notes and follow-ups",
  options: [
    { flags: "--give-up", help: "review it unsolved; this is recorded" },
    { flags: "--mistakes", help: "show every known mistake as a change to working code" },
    { flags: "--solution", help: "print our solution and its notes", conflicts: ["mistakes"] },
    {
      flags: "--spec",
      help: "print the property tests that grade it, written with fast-check",
      conflicts: ["mistakes", "solution"],
    },
    JSON_OPTION,
  ],
  examples: ["kata review bloom-filter", "kata review bloom-filter --solution"],
} as const satisfies Usage;

export const SERVE = {
  name: "serve",
  positional: "[slug]",
  summary: "run your service behind HTTP, with a page to use it",
  options: [
    { flags: "--file <path>", help: "serve this file instead of the one in attempts/" },
    {
      flags: "--port <n>",
      help: "the port on 127.0.0.1 (default: a free one)",
      parse: integerFrom("serve", "--port", { min: 1, max: 65_535 }),
    },
    {
      flags: "--instances <n>",
      help: "how many instances run (default: 4)",
      parse: integerFrom("serve", "--instances", { min: 1, max: 16 }),
    },
    { flags: "--postgres <url>", help: "keep the table, blobs, queue and log here; needs --redis" },
    {
      flags: "--redis <url>",
      help: "keep the cache and the bus here; needs --postgres",
    },
    { flags: "--reset", help: "first remove this service's data from those servers" },
    { flags: "--check", help: "send real traffic, kill an instance, and judge the answers" },
    { flags: "--json", help: "print the address, or the result of --check, as JSON" },
  ],
  examples: ["kata serve url-shortener-service", "kata serve url-shortener-service --check"],
} as const satisfies Usage;
