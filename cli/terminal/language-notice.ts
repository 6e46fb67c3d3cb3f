/**
 * The notice for a user who asks for a language other than English. There is none with --json,
 * whose output is read by a program.
 */
export function languageNotice(
  env: Readonly<Record<string, string | undefined>>,
  argv: readonly string[],
): string | undefined {
  const { KATA_LANG: language = "", KATA_MESSAGES: messages = "" } = env;
  const isEnglish = language === "" || /^en(?![a-z])/i.test(language);
  if ((isEnglish && messages === "") || argv.includes("--json")) return undefined;
  return "kata speaks English only: KATA_LANG and KATA_MESSAGES change nothing.";
}
