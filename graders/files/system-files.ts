const SYSTEM_FILE =
  /^(?:\.DS_Store|\._.+|\.localized|Icon\r|desktop\.ini|(?:eh)?thumbs\.db|\.directory|.+[:\uF03A]Zone\.Identifier)$/i;

/** Whether macOS, Windows or a Linux desktop leaves a file of this name unasked. */
export function isSystemFile(name: string): boolean {
  return SYSTEM_FILE.test(name);
}
