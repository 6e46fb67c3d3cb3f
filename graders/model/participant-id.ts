/** The words with which Mermaid begins a statement or a clause of a sequence diagram, in any letter case. */
const KEYWORDS = [
  "accDescr accTitle activate actor alt and as autonumber box break create critical deactivate destroy details else end",
  "left link links loop note off opt option over par par_over participant properties rect right sequenceDiagram title",
].flatMap((line) => line.split(" "));
/** A first word that Mermaid takes for a keyword or a number. */
const RESERVED_START = new RegExp(String.raw`^(${KEYWORDS.join("|")}|[\d.]+(?= |$))(?!\w) *`, "i");
/** Characters that Mermaid takes for syntax anywhere in a name. */
const SYNTAX = /[+<>:,;#@%"\\|{}]|\(\)/;
/** A dash or a slash that may belong to an arrow, such as `-x`, and a bracket or a slash at the start. */
const ARROW_PART = /-(?![\p{L}\p{N} ])|-(?=x)|\/(?=[/-])|^[-/()]|[–—]$/iu;
const UNSAFE = new RegExp(`(?: *(?:${SYNTAX.source}|${ARROW_PART.source}) *)+`, "giu");

/**
 * A name as the ID of a participant in a Mermaid sequence diagram. Underscores replace what Mermaid would misread:
 * `Link_service`, `C_API`, `end_`. The words stay, so kata finds the box without a declaration.
 */
export function participantId(name: string): string {
  const id = name.replace(UNSAFE, "_").replace(RESERVED_START, "$1_");
  // An ID that is declared with a label cannot have spaces.
  return id === name ? id : id.replaceAll(" ", "_");
}
