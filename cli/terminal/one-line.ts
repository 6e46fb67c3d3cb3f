/** A name from outside, without what steers a terminal or reverses the text around it. */
export function oneLine(name: string): string {
  return name
    .normalize()
    .replace(/[\p{Cc}\p{Bidi_Control}]+/gu, " ")
    .trim();
}
