/** Quotes a word for the shell, so that a command can be copied from a message. */
export function shellWord(word: string): string {
  return process.platform === "win32" ? windowsWord(word) : posixWord(word);
}

function posixWord(word: string): string {
  if (/^[\p{L}\p{N}_@%+=:,./-]+$/u.test(word)) return word;
  return `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/** cmd.exe knows only double quotes. PowerShell and Git Bash accept them too. */
export function windowsWord(word: string): string {
  if (/^[\p{L}\p{N}_+=:./-]+$/u.test(word)) return word;
  // A backslash before a quote would escape it.
  return `"${word.replace(/\\+(?="|$)/g, "$&$&").replaceAll('"', '""')}"`;
}
