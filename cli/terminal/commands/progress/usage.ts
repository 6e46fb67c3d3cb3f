import { integerFrom } from "../integer-from.ts";
import { languageFrom } from "../language-from.ts";
import { JSON_OPTION, type Usage } from "../usage.ts";

export const LIST = {
  name: "list",
  positional: "[words...]",
  summary: "list the chapters, or search for a topic",
  options: [
    { flags: "--all", help: "every kata" },
    { flags: "--chapter <name>", help: "only the katas of one chapter" },
    { flags: "--level <difficulty>", help: "only beginner, intermediate or advanced" },
    {
      flags: "--language <name>",
      help: "only the katas that offer typescript or python",
      parse: languageFrom("list"),
    },
    JSON_OPTION,
  ],
  examples: [
    "kata list",
    "kata list consistent hashing",
    "kata list Ticketmaster",
    "kata list --level beginner",
  ],
} as const satisfies Usage;

export const STATUS = {
  name: "status",
  summary: "show your skills, your progress and what is next",
  options: [
    {
      flags: "--skill <skill>",
      help: "the evidence for one skill, such as caching or races",
      conflicts: ["html"],
    },
    { flags: "--html <file>", help: "also write it as one page, with all katas" },
    JSON_OPTION,
  ],
  examples: ["kata status", "kata status --skill caching", "kata status --html status.html"],
} as const satisfies Usage;

export const PLAN = {
  name: "plan",
  summary: "follow a day-by-day plan until your interview",
  options: [
    { flags: "--start <date>", help: "start on a date like 2026-11-21, or today" },
    {
      flags: "--interview <date>",
      help: "follow a plan that ends before this date",
      conflicts: ["start", "days", "track"],
    },
    {
      flags: "--level <seniority>",
      help: "of the interview: mid, senior (default) or staff",
      values: ["mid", "senior", "staff"],
    },
    {
      flags: "--problems <names>",
      help: "what the company asks, to do first: uber,payments or none",
      conflicts: ["track"],
    },
    {
      flags: "--experience <answer>",
      help: "no to study each problem before you try it, or yes",
      values: ["yes", "no"],
    },
    {
      flags: "--coding <answer>",
      help: "yes if there is also a coding interview on components, or no",
      values: ["yes", "no"],
    },
    {
      flags: "--language <name>",
      help: "of the coding steps: typescript or python",
      values: ["typescript", "python"],
      parse: languageFrom("plan"),
    },
    { flags: "--skip", help: "make the next step optional, and move on" },
    {
      flags: "--days <n>",
      help: "such as 7 or 14; 35 is the whole course (default)",
      values: ["7", "14", "35"],
      parse: integerFrom("plan", "--days", { min: 1, max: 35 }),
    },
    {
      flags: "--minutes <n>",
      help: "your time each day (default 90, or 120 for the course)",
      parse: integerFrom("plan", "--minutes", { min: 10, max: 1_440 }),
    },
    {
      flags: "--track <difficulty>",
      help: "a short track instead: beginner, intermediate or advanced",
    },
    { flags: "--ics <file>", help: "also write it for your calendar" },
    { flags: "--all", help: "list the exercises of every day" },
    JSON_OPTION,
  ],
  examples: [
    "kata plan    asks a few questions, then shows each day's work",
    "kata plan --start today --days 14 --level staff --minutes 60",
    "kata plan --days 7 --coding yes    a preview, until you start it",
    "kata plan --problems uber,job-scheduler",
    "kata plan --ics kata.ics",
    "kata plan --start 2027-01-04 --track beginner",
  ],
} as const satisfies Usage;

export const HISTORY = {
  name: "history",
  positional: "[slug]",
  summary: "show past attempts: points, speed, minutes, hints",
  options: [{ flags: "--html <file>", help: "also write it as a page with plots" }, JSON_OPTION],
  examples: ["kata history", "kata history bloom-filter --html history.html"],
} as const satisfies Usage;
