import { FORMATS } from "../../../../graders/records/index.ts";
import { integerFrom } from "../integer-from.ts";
import { languageFrom } from "../language-from.ts";
import { JSON_OPTION, SET_OPTION, type Usage } from "../usage.ts";

const GIVE_UP = { flags: "--give-up", help: "open it unsolved; this is recorded" } as const;

const AS_DESIGN = { format: "design" } as const;
const DESIGN_OPTIONS = [
  {
    flags: "--level <seniority>",
    help: "mid, senior or staff (default: by your history); by itself, it means a design interview",
    values: ["mid", "senior", "staff"],
    implies: AS_DESIGN,
  },
  {
    flags: "--role <role>",
    help: "design: solo (default), friend, pair, or interviewer, which is not recorded",
    values: ["solo", "friend", "pair", "interviewer"],
    implies: AS_DESIGN,
  },
  { ...SET_OPTION, help: "design: override an assumption (repeatable)", implies: AS_DESIGN },
  { flags: "--plan", help: "design: only print the schedule", implies: AS_DESIGN },
  {
    flags: "--resume <folder>",
    help: "design: continue this interview, or take in one that was saved from the whiteboard",
    implies: AS_DESIGN,
  },
] as const;

function seedOption(
  command: string,
  help: string,
): { flags: "--seed <n>"; help: string; parse: (text: string) => number } {
  return {
    flags: "--seed <n>",
    help,
    parse: integerFrom(command, "--seed", { min: 0, max: 2 ** 31 - 1 }),
  };
}

export const PRACTICE = {
  name: "practice",
  summary: "drills, question cards, bug hunts and repairs",
  options: [],
  examples: ["kata practice today", "kata practice cards", "kata practice hunt lru-cache"],
} as const satisfies Usage;

const SKILL_OPTION = {
  flags: "--skill <skill>",
  help: "only one skill, such as caching or races",
} as const;
const REVEAL_OPTION = {
  flags: "--reveal",
  help: "even if you have not tried that problem yet",
} as const;

export const TODAYS_DRILLS = {
  name: "today",
  summary: "today's mix of short drills, chosen by your weakest skill",
  options: [SKILL_OPTION, JSON_OPTION],
  examples: ["kata practice today", "kata practice today --skill caching"],
} as const satisfies Usage;

export const FLAWS = {
  name: "flaws",
  positional: "[problem]",
  summary: "find the step of a request that goes wrong",
  options: [SKILL_OPTION, REVEAL_OPTION, JSON_OPTION],
  examples: ["kata practice flaws", "kata practice flaws --skill races"],
} as const satisfies Usage;

export const ALOUD = {
  name: "aloud",
  positional: "[problem]",
  summary: "answer follow-ups aloud, a minute each",
  options: [
    SKILL_OPTION,
    {
      flags: "--level <seniority>",
      help: "mid, senior or staff (default: that of your plan)",
      values: ["mid", "senior", "staff"],
    },
    REVEAL_OPTION,
    JSON_OPTION,
  ],
  examples: ["kata practice aloud", "kata practice aloud twitter --level staff"],
} as const satisfies Usage;

export const ESTIMATES = {
  name: "estimates",
  summary: "estimate rates, sizes and machines, with new numbers each time",
  options: [SKILL_OPTION, JSON_OPTION],
  examples: ["kata practice estimates"],
} as const satisfies Usage;

export const DRILL = {
  name: "drill",
  positional: "[slug]",
  summary: "repeat a kata from a blank stub when it is due",
  options: [{ flags: "--list", help: "only list the due dates" }, JSON_OPTION],
  examples: [
    "kata practice drill",
    "kata practice drill --list",
    "kata practice drill bloom-filter",
  ],
} as const satisfies Usage;

export const CARDS = {
  name: "cards",
  positional: "[slug]",
  summary: "answer the question cards that are due: ten minutes a day",
  options: [
    { flags: "--chapter <name>", help: "only one chapter, or judgment" },
    { flags: "--topic <name>", help: "all judgment cards on one topic, such as sql or auth" },
    {
      flags: "--count <n>",
      help: "ask this many, with more new ones if needed",
      parse: integerFrom("practice cards", "--count", { min: 1, max: 1000 }),
    },
    { flags: "--ahead [date]", help: "practice ahead of an interview (default: the plan's end)" },
    { flags: "--undo", help: "take back your last rating first" },
    { flags: "--export <format>", help: "write a deck instead: anki", values: ["anki"] },
    { flags: "--out <file>", help: "where to write it (default: kata-anki.txt)" },
    GIVE_UP,
    JSON_OPTION,
  ],
  examples: [
    "kata practice cards",
    "kata practice cards --chapter caching",
    "kata practice cards lru-cache",
    "kata practice cards --export anki",
  ],
} as const satisfies Usage;

export const HUNT = {
  name: "hunt",
  positional: "[slug]",
  summary: "write a test that exposes a hidden bug",
  options: [
    { flags: "--reveal", help: "show the wrong answer; this is recorded" },
    {
      flags: "--seed <n>",
      help: "seed for picking the bug",
      parse: integerFrom("practice hunt", "--seed", { min: 0, max: 2 ** 31 - 1 }),
    },
    JSON_OPTION,
  ],
  examples: ["kata practice hunt bloom-filter", "kata practice hunt bloom-filter --reveal"],
} as const satisfies Usage;

export const REPAIR = {
  name: "repair",
  positional: "[slug]",
  summary: "find and fix mistakes planted in somebody else's solution",
  options: [
    {
      flags: "--bugs <n>",
      help: "how many to plant (default: 3)",
      parse: integerFrom("practice repair", "--bugs", { min: 1, max: 8 }),
    },
    seedOption("practice repair", "the same seed plants the same mistakes"),
    { flags: "--blind", help: "by reading alone: no tests, no failing properties" },
    { flags: "--done", help: "stop, get your score and see what you missed" },
    GIVE_UP,
    JSON_OPTION,
  ],
  examples: [
    "kata practice repair lru-cache",
    "kata practice repair lru-cache --bugs 5 --blind",
    "kata practice repair lru-cache --done",
  ],
} as const satisfies Usage;

export const MOCK = {
  name: "mock",
  summary: "take a timed mock interview, in coding or design",
  options: [
    {
      flags: "--format <format>",
      help: "coding (default), levels, repair, design or system",
      values: FORMATS,
    },
    {
      flags: "--minutes <n>",
      help: "45, 60 or 90, or 35 for design (default: 45; 90 for levels). With 90, you build a system from scratch",
    },
    { flags: "--task <slug>", help: "this kata or design problem, as agreed in a group" },
    seedOption(
      "mock",
      "the same seed gives the same mistakes in a repair, or questions in a design interview",
    ),
    { flags: "--done", help: "end the interview and write its report" },
    {
      flags: "--report [folder]",
      help: "show the report of your last design interview, or of this one, and rate your answers",
    },
    { flags: "--drop", help: "abandon the interview; nothing is recorded" },
    GIVE_UP,
    ...DESIGN_OPTIONS,
    {
      flags: "--language <name>",
      help: "typescript or python; your choice is remembered",
      parse: languageFrom("mock"),
    },
    JSON_OPTION,
  ],
  examples: [
    "kata mock",
    "kata mock --format levels --minutes 90",
    "kata mock --format system --task twitter-service",
    "kata mock --done",
    "kata mock --format design --task twitter --level staff",
    "kata mock --format design --task uber --minutes 35 --plan",
  ],
} as const satisfies Usage;
