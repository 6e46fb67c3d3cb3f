import { JSON_OPTION, type Usage } from "../usage.ts";

export const GROUP = {
  name: "group",
  summary: "share and compare designs and katas in a study group",
  options: [],
  examples: [
    "kata group init ../our-group",
    "kata group share --as ada --to ../our-group --with-designs --with-source",
    "kata group compare ../our-group",
  ],
} as const satisfies Usage;

export const INIT = {
  name: "init",
  positional: "<dir>",
  summary: "prepare a folder in which a group shares its work",
  options: [],
  examples: ["kata group init ../our-group"],
} as const satisfies Usage;

export const SHARE = {
  name: "share",
  summary: "write your grades and designs to a file, for a group to compare",
  options: [
    { flags: "--as <name>", help: "the name that the others see; a pseudonym is fine" },
    { flags: "--to <folder>", help: "the group's folder; without it, you get one file to send" },
    { flags: "--replace", help: "overwrite a file that this workspace did not write" },
    { flags: "--with-source", help: "add your code, so that others can read and regrade it" },
    {
      flags: "--with-designs [problems]",
      help: "add all your designs, or only these, separated by commas",
    },
    { flags: "--withdraw", help: "take back the designs and code that you shared before" },
  ],
  examples: ["kata group share --as ada --to ../our-group"],
} as const satisfies Usage;

export const COMPARE = {
  name: "compare",
  positional: "[files...]",
  summary: "rank a group's designs and katas, from shares, zips or a folder",
  options: [
    { flags: "--kata <slug>", help: "one kata or design, in detail" },
    { flags: "--code <slug>", help: "print the others' code for a kata that you have solved" },
    { flags: "--regrade", help: "run the shared code in the sandbox, and remember its points" },
    { flags: "--html <file>", help: "write the leaderboard as an HTML page" },
    { flags: "--csv", help: "print CSV for a spreadsheet" },
    JSON_OPTION,
  ],
  examples: [
    "kata group compare ../our-group",
    "kata group compare ada.kata.json bob.kata.json --csv",
  ],
} as const satisfies Usage;
