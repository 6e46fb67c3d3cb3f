import { EXIT } from "./exit-code.ts";

/** The errors of finding, reading and checking a pack. */
export const PACK_ERRORS = {
  "pack-missing": {
    exit: EXIT.usage,
    title: "There is no pack in {source}: neither a folder nor an installed npm package.",
    hint: "Name another folder, or install the package: npm install {source}",
  },
  "pack-gone": {
    exit: EXIT.usage,
    title: "The pack {namespace} is no longer in {source}.",
    hint: "Restore it (for a package: npm install), or remove it: kata pack remove {namespace}",
  },
  "unknown-pack": {
    exit: EXIT.usage,
    title: 'There is no pack "{namespace}" here.',
    hint: "See them all: kata pack list",
  },
  "pack-clash": {
    exit: EXIT.usage,
    title: "{what} is taken: {why}.",
    hint: "{next}",
  },
  "pack-records": {
    exit: EXIT.usage,
    title: "{file} cannot be read: {why}.",
    hint: "Fix it, or delete it and add the packs again: kata pack add <folder or package>",
  },
  "pack-manifest": {
    exit: EXIT.brokenContent,
    title: "{file} does not describe a pack: {why}.",
    hint: "See what belongs there: kata pack new <name>",
  },
  "pack-layout": {
    exit: EXIT.brokenContent,
    title: "The pack {namespace} has an unexpected layout: {why}.",
    hint: "A kata has <chapter>/<slug>/ in each of katas/, solutions/ and spec/. With formatVersion 1, its specs are directly in spec/<chapter>/. Design problems are in worksheets/systems/.",
  },
  "pack-too-new": {
    exit: EXIT.brokenContent,
    title: "{file} uses format {format}, but this version of kata reads format {ours}.",
    hint: "Update kata from the repository or tarball that you installed it from.",
  },
  "pack-unsafe": {
    exit: EXIT.brokenContent,
    title: "The pack {namespace} is refused: {file} {why}.",
    hint: "Tell its author. kata reads nothing but plain files inside a pack.",
  },
  "pack-too-large": {
    exit: EXIT.brokenContent,
    title: "The pack {namespace} is refused: {what}.",
    hint: "Tell its author: a picture can be scaled down, and a spec can compute its inputs.",
  },
  "pack-unproven": {
    exit: EXIT.brokenContent,
    title: "{slug} is not ready for students: {findings}",
    hint: "{next}",
  },
  "pack-faulty": {
    exit: EXIT.brokenContent,
    title: "The pack {namespace} fails its own checks:{findings}",
    hint: "{next}",
  },
} as const;
