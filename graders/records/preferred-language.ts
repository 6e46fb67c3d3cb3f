import { join } from "node:path";
import { readCache, writeState } from "../files/state-file.ts";
import { type Language, LANGUAGES } from "../model/language.ts";
import { STATE } from "./workspace.ts";

/** The language that the user chose last. A damaged file counts as no choice. */
export function preferredLanguage(workspace: string): Language {
  const parse = (json: unknown): Language | undefined =>
    LANGUAGES.find((it) => it === (json as { language?: unknown }).language);
  return readCache(languageFile(workspace), { parse }) ?? "typescript";
}

/** @throws KataError `cannot-write` */
export function preferLanguage(workspace: string, language: Language): void {
  writeState(languageFile(workspace), { schemaVersion: 1, language });
}

export function languageFile(workspace: string): string {
  return join(workspace, STATE, "language.json");
}
