/** The one text that several messages have. Every other text is sent only once. */
export const COMMON_TEXT = "ok";

/** What tells a message from all others, both where it is sent and where it is shown. */
export function labelOf(text: string, position: number | undefined): string {
  return text === COMMON_TEXT ? `${text} ${position}` : text;
}
