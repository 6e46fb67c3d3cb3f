import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../fixtures/folder-with.ts";
import type { Language } from "../../model/language.ts";
import { writeVsCodeSettings } from "./editor-settings.ts";

test("the launchers follow the attempt's language until the user edits them", () => {
  const workspace = folderWith({});
  const file = join(workspace, ".vscode/launch.json");
  const write = (language: Language) => {
    const [launchers] = writeVsCodeSettings(workspace, language);
    const { configurations } = JSON.parse(readFileSync(file, "utf8"));
    return [launchers?.isNew, ...configurations.map(({ type }: { type: string }) => type)];
  };
  expect(write("python")).toEqual([true, "debugpy", "debugpy"]);
  expect(write("python")).toEqual([false, "debugpy", "debugpy"]);
  expect(write("typescript")).toEqual([true, "node", "node"]);
  appendFileSync(file, "\n");
  expect(write("python")).toEqual([false, "node", "node"]);
});
