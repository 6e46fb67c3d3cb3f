import { EXIT } from "./exit-code.ts";

/** Errors from reading or writing any file; part of the table in error-table.ts. */
export const FILE_ERRORS = {
  "cannot-write": {
    exit: EXIT.usage,
    title: "{file} cannot be written: {why}.",
    hint: "Try again{how}.",
  },
  "state-damaged": {
    exit: EXIT.usage,
    title: "{file} cannot be read: {why}.",
    hint: "{next}",
  },
  "file-too-large": {
    exit: EXIT.ungradable,
    title: "{file} is larger than {limit}, so it was not read.",
    hint: "Remove pasted data or generated code from it, and try again.",
  },
} as const;
