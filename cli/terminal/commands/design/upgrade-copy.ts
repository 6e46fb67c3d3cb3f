import { hasTypedSteps } from "../../../../graders/compat/format-of.ts";
import { upgradeSheet } from "../../../../graders/compat/format-2/upgrade-sheet.ts";
import { KataError, cannotWrite, createFile } from "../../../../graders/katas/index.ts";
import { readOverrides } from "../../../../graders/designs/definition/read-overrides.ts";
import type { System } from "../../../../graders/designs/definition/system.ts";
import { createVariant } from "../../../../graders/designs/definition/variant.ts";
import type { NamedWorksheet } from "../../../../graders/designs/document/read-worksheet-file.ts";
import { ENGLISH_FORMAT } from "../../../../graders/designs/document/slots.ts";
import { renderMarkdown } from "../../../../graders/compat/render-markdown.ts";

/**
 * Writes a copy of a format 2 sheet with typed steps beside it, and returns its path.
 * @throws KataError `bad-option`, `cannot-write`
 */
export function writeUpgradedCopy(
  system: System,
  sheet: NamedWorksheet,
  file: string,
  shown: string,
): string {
  const refuse = (why: string): KataError =>
    new KataError("bad-option", {
      option: "--upgrade",
      value: `"${shown}"`,
      why,
      command: "worksheet grade",
    });
  if (sheet.front.format !== ENGLISH_FORMAT)
    throw refuse(
      "only a sheet with `kata-worksheet: 2` can be upgraded; grade this one without it",
    );
  if (!hasTypedSteps(system.design)) throw refuse(`${system.slug} has no typed steps yet`);
  const set = Object.entries(sheet.front.set).map((pair) => pair.join("="));
  const variant = createVariant(system, readOverrides(system, { cwd: "", set }));
  const blank = renderMarkdown({
    variant,
    audience: "candidate",
    prefix: "decimal",
    hints: false,
    katas: [],
  });
  const text = upgradeSheet(system, sheet, blank);
  try {
    if (createFile(copyOf(file), text)) return copyOf(file);
  } catch (error) {
    throw cannotWrite(copyOf(file), error);
  }
  throw refuse(`its copy ${copyOf(shown)} exists, and was not changed; grade that file instead`);
}

function copyOf(file: string): string {
  return `${file.replace(/\.md$/i, "")}.typed.md`;
}
