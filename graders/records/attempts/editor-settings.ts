import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ATTEMPT_GLOBALS, BUILT, typePaths } from "../../katas/catalog/paths.ts";
import { render } from "../../files/render-template.ts";
import { cannotWrite } from "../../files/describe-file-error.ts";
import { createFile, isMissingOrEmpty, replaceFile } from "../../files/replace-file.ts";
import type { Language } from "../../model/language.ts";

const MARKER = "Delete this line to make it yours.";
const LAUNCHERS: Readonly<Record<Language, string>> = {
  typescript: "attempt/launch.json.hbs",
  python: "attempt/launch.python.json.hbs",
};

/** Lets an editor resolve all types without further setup. Never overwrites the user's own file. */
export function refreshTsconfig(parent: string): void {
  const file = join(parent, "tsconfig.json");
  const isOurs = (): boolean =>
    lstatSync(file).isFile() && readFileSync(file, "utf8").includes(MARKER);
  if (!isMissingOrEmpty(file) && !isOurs()) return;
  const paths = JSON.stringify(typePaths(), null, 2).replaceAll("\n", "\n    ");
  replaceFile(
    file,
    render("attempt/tsconfig.json.hbs", { marker: MARKER, paths, globals: ATTEMPT_GLOBALS }),
  );
}

/**
 * Writes VS Code's launch and task settings. An existing file is kept, unless it holds only our
 * launchers for another language.
 */
export function writeVsCodeSettings(
  workspace: string,
  language: Language,
): { file: string; isNew: boolean }[] {
  const textOf = (template: string): string => render(template, { main: BUILT.main });
  const launchers = textOf(LAUNCHERS[language]);
  const otherLaunchers = Object.values(LAUNCHERS)
    .map(textOf)
    .filter((text) => text !== launchers);
  return [
    writeSettings(join(workspace, ".vscode/launch.json"), launchers, otherLaunchers),
    writeSettings(join(workspace, ".vscode/tasks.json"), textOf("attempt/tasks.json.hbs"), []),
  ];
}

function writeSettings(
  file: string,
  text: string,
  replaceable: readonly string[],
): { file: string; isNew: boolean } {
  try {
    if (createFile(file, text)) return { file, isNew: true };
    const isReplaced = lstatSync(file).isFile() && replaceable.includes(readFileSync(file, "utf8"));
    if (isReplaced) replaceFile(file, text);
    return { file, isNew: isReplaced };
  } catch (error) {
    throw cannotWrite(file, error);
  }
}
