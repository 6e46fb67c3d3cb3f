/* All that graders/designs may use of the sheet formats 1 and 2. */

export { FORMAT_2 } from "./format-2/format-2.ts";
export { checkWords } from "./keywords/check-words.ts";
export { modelDiagram } from "./keywords/diagram/model-diagram.ts";
export { wrongDiagrams } from "./keywords/diagram/wrong-diagrams.ts";
export { gradeKeywords } from "./keywords/grade-keywords.ts";
export { keywordStuffing } from "./keywords/keyword-stuffing.ts";
export { remarkOnEstimates } from "./keywords/remark-on-estimates.ts";
export { atVersion, versionOf } from "./worksheet-versions.ts";
