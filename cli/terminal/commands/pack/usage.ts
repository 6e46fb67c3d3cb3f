import { JSON_OPTION, type Usage } from "../usage.ts";

export const PACK = {
  name: "pack",
  positional: "[action] [name]",
  summary: "manage course packs: list, add, remove, new, build",
  options: [
    { flags: "--author <name>", help: "with new: the author (default: your git name)" },
    { flags: "--license <id>", help: "with new: an SPDX license identifier (default: MIT)" },
    { flags: "--for <audience>", help: "with build: students, who get no solutions" },
    { flags: "--out <folder>", help: "with build: where (default: <namespace>-for-students)" },
    { flags: "--fingerprint <text>", help: "with add: accept a pack from your teacher" },
    JSON_OPTION,
  ],
  examples: [
    "kata pack add ../acme-katas     a folder",
    "kata pack add kata-pack-acme    a package that you installed with npm",
    "kata pack list",
    "kata pack remove acme",
    "kata pack new acme",
    "kata pack build --for students  in the folder of your pack",
    "kata --pack ../acme-katas list  without adding it",
  ],
} as const satisfies Usage;
