/* A step as one line of text: printing, completing and applying it. */

export { type AppliedLine, applyLine, type LineNote } from "./apply-line.ts";
export { completeLine } from "./complete-line.ts";
export { lineOf, type LinePlace, PLACEHOLDER, printLine } from "./step-line.ts";
