import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ATTEMPT_GLOBALS, BUILT, typePaths } from "../../katas/catalog/paths.ts";
import { render } from "../../files/render-template.ts";
import { cannotWrite } from "../../files/describe-file-error.ts";
import { createFile, isMissingOrEmpty, replaceFile } from "../../files/replace-file.ts";

const MARKER = "Delete this line to make it yours.";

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

/** Writes VS Code's launch and task settings, unless they already exist. */
export function writeVsCodeSettings(workspace: string): { file: string; isNew: boolean }[] {
  return ["launch.json", "tasks.json"].map((name) => {
    const file = join(workspace, ".vscode", name);
    try {
      const isNew = createFile(file, render(`attempt/${name}.hbs`, { main: BUILT.main }));
      return { file, isNew };
    } catch (error) {
      throw cannotWrite(file, error);
    }
  });
}
