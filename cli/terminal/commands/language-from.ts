import { type Language, LANGUAGES, requireOneOf } from "../../../graders/model/index.ts";

/** Parses the value of a command's `--language`. */
export function languageFrom(command: string): (text: string) => Language {
  return (text) => requireOneOf(command, "--language", text.toLowerCase(), LANGUAGES);
}
