import { JSON_OPTION, type Usage } from "../usage.ts";

export const GROUP = {
  name: "group",
  summary: "share and compare grades in a study group",
  options: [],
  examples: [
    "kata group init ../our-group",
    "kata group share --as ada --to ../our-group",
    "kata group compare ../our-group",
  ],
} as const satisfies Usage;

export const INIT = {
  name: "init",
  positional: "<dir>",
  summary: "prepare a folder in which a group shares its grades",
  options: [],
  examples: ["kata group init ../our-group"],
} as const satisfies Usage;

export const SHARE = {
  name: "share",
  summary: "write your best grades to a file, for a group to compare",
  options: [
    { flags: "--as <name>", help: "the name that the others see; a pseudonym is fine" },
    { flags: "--to <folder>", help: "the group's folder (default: the current one)" },
    { flags: "--replace", help: "overwrite a file that this workspace did not write" },
    { flags: "--with-source", help: "add your code, so that others can grade it again" },
  ],
  examples: ["kata group share --as ada --to ../our-group"],
} as const satisfies Usage;

export const COMPARE = {
  name: "compare",
  positional: "<files...>",
  summary: "compare the grades of a group, kata by kata",
  options: [
    { flags: "--kata <slug>", help: "one kata, property by property" },
    { flags: "--regrade", help: "grade shared sources again and mark what differs" },
    { flags: "--html <file>", help: "write the leaderboard as an HTML page" },
    { flags: "--csv", help: "print CSV for a spreadsheet" },
    JSON_OPTION,
  ],
  examples: [
    "kata group compare ../our-group",
    "kata group compare ada.kata.json bob.kata.json --csv",
  ],
} as const satisfies Usage;
