/** A determiner, as in "every kata review" or "the next kata", even across a wrapped line. */
const DETERMINER = String.raw`(?<![\w./-])(?:[Aa]|[Tt]h(?:e|is|eir)|[Ee](?:very|ach)|[Aa]n(?:y|other)|[Yy]our|[Oo]ur|[Ii]ts|per)(?: (?:next|same|first|last|new))?(?: |\n *)`;

/**
 * The source of a pattern for the word "kata" where it may start a command: not as a noun in prose,
 * and not at the end of a path or a longer word. A style may begin right before it.
 */
export const PROGRAM_NAME: string = String.raw`(?<!${DETERMINER}|[/.-]|(?<!\u001B\[[\d;]*)\w)kata`;
