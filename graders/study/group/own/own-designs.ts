import { statSync } from "node:fs";
import { join } from "node:path";
import type { Context } from "../../../model/context.ts";
import { interviewFolder } from "../../../rounds/design/interview-folder.ts";
import { storedRounds } from "../../past-rounds/stored-rounds.ts";
import { ownSheets } from "../../worksheets/own-sheets.ts";
import type { SharedDesign } from "../files/share-details.ts";

export interface OwnDesign extends SharedDesign {
  /** In ISO 8601. */
  readonly editedAt: string;
  readonly isRound: boolean;
}

/** When a file was last changed. A zip's files have their own times. */
export type EditedAt = (file: string) => Date;

/** For each problem that the user has drawn: their worksheet, or else the one from their latest interview. */
export async function ownDesigns(
  ctx: Context,
  workspace: string,
  editedAt: EditedAt = (file) => statSync(file).mtime,
): Promise<OwnDesign[]> {
  const rounds = storedRounds(ctx, workspace);
  const names = ownSheets(workspace);
  if (rounds.length === 0 && names.length === 0) return [];
  // The parser is large, so the site downloads it only if there is a worksheet to read.
  const { readDrawnSheet } = await import("./read-drawn-sheet.ts");
  const read = (file: string, isRound: boolean): OwnDesign[] => {
    const drawn = readDrawnSheet(ctx, workspace, file);
    if (drawn === undefined) return [];
    return [{ ...drawn, editedAt: editedAt(file).toISOString(), isRound }];
  };
  const ofRounds = rounds
    .toSorted((a, b) => a.at.getTime() - b.at.getTime())
    .flatMap(({ folder }) => read(interviewFolder(join(workspace, folder)).worksheet, true));
  // Use only worksheets named after their problem. Any other may be a friend's, or our answer.
  const ofWorksheets = names.flatMap((name) =>
    read(join(workspace, "worksheets", `${name}.md`), false).filter((it) => it.system === name),
  );
  const bySystem = new Map([...ofRounds, ...ofWorksheets].map((it) => [it.system, it]));
  return [...bySystem.values()].toSorted((a, b) => (a.system < b.system ? -1 : 1));
}
