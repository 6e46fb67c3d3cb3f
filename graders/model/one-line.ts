/** An untrusted name, without characters that control a terminal or change the text direction. */
export function oneLine(name: string): string {
  return name
    .normalize()
    .replace(/[\p{Cc}\p{Bidi_Control}]+/gu, " ")
    .trim();
}
