import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  ATTEMPT_GLOBALS,
  BUILT,
  createFile,
  isVacant,
  replaceFile,
  typePaths,
} from "../../graders/index.ts";
import { render } from "./render-template.ts";
import { cannotWrite } from "./write-problem.ts";

const MARKER = "Delete this line to make it yours.";

/** Lets an editor resolve all types without further setup. A file the user made stays. */
export function refreshTsconfig(parent: string): void {
  const file = join(parent, "tsconfig.json");
  const isOurs = (): boolean =>
    lstatSync(file).isFile() && readFileSync(file, "utf8").includes(MARKER);
  if (!isVacant(file) && !isOurs()) return;
  const paths = JSON.stringify(typePaths(), null, 2).replaceAll("\n", "\n    ");
  replaceFile(
    file,
    render("attempt/tsconfig.json.hbs", { marker: MARKER, paths, globals: ATTEMPT_GLOBALS }),
  );
}

/** Writes VS Code's launch and task settings, never over existing ones. */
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
