import { EXIT } from "./exit-code.ts";

/** Errors for repairs and mock interviews; part of the table in error-table.ts. */
export const ROUND_ERRORS = {
  "nothing-to-repair": {
    exit: EXIT.usage,
    title: "{slug} has no {bugs} mistakes that can be planted together.",
    hint: "Try fewer with --bugs, or another kata: kata list",
  },
  "no-repair": {
    exit: EXIT.usage,
    title: "No repair of {slug} is under way.",
    hint: "Start one: kata practice repair {slug}",
  },
  "in-repair": {
    exit: EXIT.usage,
    title: "This file is {what}, so kata {command} does not run it.",
    hint: "Use: kata practice repair {slug}{next}",
  },
  "in-round": {
    exit: EXIT.usage,
    title: "This file belongs to a mock interview, so kata {command} does not run it.",
    hint: "To run the interview's load on it: kata mock",
  },
  "no-mock": {
    exit: EXIT.usage,
    title: "No mock interview is under way.",
    hint: "Start one: kata mock",
  },
  "no-report": {
    exit: EXIT.usage,
    title: "There is no report to show: {why}.",
    hint: "Start or continue a design interview: kata mock --format design",
  },
  "round-moved-on": {
    exit: EXIT.usage,
    title: "This interview has gone on in another tab, or in the terminal.",
    hint: "Reload the page to continue from there.",
  },
  "drawing-edited": {
    exit: EXIT.usage,
    title: "You have edited that drawing, so kata cannot undo it.",
    hint: "Undo your own edit first, or tell the interviewer what is wrong.",
  },
  "tool-refused": {
    exit: EXIT.usage,
    title: "Nothing was changed: {why}.",
    hint: "{next}",
  },
  "no-task": {
    exit: EXIT.usage,
    title: "kata cannot run a {format} interview: {why}.",
    hint: "{next}",
  },
} as const;
