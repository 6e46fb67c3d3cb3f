import { EXIT } from "./exit-code.ts";

/** Errors for classes and student packs; part of the table in error-table.ts. */
export const CLASS_ERRORS = {
  "no-submissions": {
    exit: EXIT.usage,
    title: "No submissions can be read from {source}: {why}.",
    hint: "Name a folder with <student>/<slug>.ts, or a zip from your course platform. For one student's folder, add --student <name>",
  },
  "roster-unreadable": {
    exit: EXIT.usage,
    title: "The roster {file} cannot be used: {why}.",
    hint: 'A roster is a CSV file with the column "student", and optionally "name", "submitted" and "due". The exports of Canvas, Gradescope and Moodle work too; download Moodle\'s worksheet with Moodle in English.',
  },
  "no-results": {
    exit: EXIT.usage,
    title: "{folder} has no results of a class: {why}.",
    hint: "Grade into a new or empty folder: kata class grade <submissions> --katas <slugs> --out <folder>",
  },
  "shards-differ": {
    exit: EXIT.usage,
    title: "{one} and {other} cannot be merged: they have different {what}.",
    hint: "Grade every shard with the same submissions, --fresh-seed and version of kata. Move outdated results away.",
  },
  "results-unwritable": {
    exit: EXIT.usage,
    title: "{file} cannot be written: {why}.",
    hint: "Finished grades are kept. Fix this, then run the same command to continue.",
  },
  "class-interrupted": {
    exit: EXIT.inconclusive,
    title: "Interrupted before every submission was graded.",
    hint: "Finished grades are kept. Run the same command to continue.",
  },
  "no-bubblewrap": {
    exit: EXIT.usage,
    title: "Students' code would run without bubblewrap: {why}.",
    hint: "Fix that (see kata doctor), confirm in a terminal, or accept the risk with --without-bubblewrap",
  },
  "worker-user": {
    exit: EXIT.usage,
    title: "KATA_WORKER_UID cannot be used: {why}.",
    hint: "Run as root, and name a user who can read kata itself, but not its solutions or your results.",
  },
  "cannot-set-up": {
    exit: EXIT.usage,
    title: "The folder for {platform} cannot be made: {why}.",
    hint: "{next}",
  },
  "pack-not-built": {
    exit: EXIT.usage,
    title: "The pack {namespace} was not built: {why}.",
    hint: "{next}",
  },
  "pack-changed": {
    exit: EXIT.brokenContent,
    title: "The pack {namespace} is not as your teacher built it: {why}.",
    hint: "Get the pack and its fingerprint from your teacher again.",
  },
  "pack-unaccepted": {
    exit: EXIT.usage,
    title: "The pack {namespace} is new or has changed, and you have not accepted it yet.",
    hint: "Accept it: kata pack add {folder} --fingerprint <from your teacher>",
  },
  "no-solutions": {
    exit: EXIT.usage,
    title: "This needs the solutions, and {slug} was built for students without them.",
    hint: "Your teacher has the full pack. start, test, grade, watch, debug and hint work without it. Once you have solved the kata, review shows its follow-up questions.",
  },
} as const;
