import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Context } from "../../../model/context.ts";
import { STATE } from "../../../records/workspace.ts";
import { storedRounds } from "../../past-rounds/stored-rounds.ts";
import { ownSheets, sheetEditedAt } from "../../worksheets/own-sheets.ts";
import { type DesignEvent, type Judged, logDesignEvent, readDesignLog } from "./design-log.ts";
import { SILENT } from "../../../model/silent.ts";

/**
 * The log, plus any interviews and worksheets that it has no entry for yet. Judging those is slow, so the results
 * are appended to the file.
 */
export async function readWholeDesignLog(ctx: Context, workspace: string): Promise<DesignEvent[]> {
  const log = [...readDesignLog(ctx, workspace)];
  const logged = new Set(
    log.flatMap((it) => {
      if (it.kind === "judged") return it.folder ?? it.system;
      return it.kind === "begun" ? it.system : [];
    }),
  );
  const sheets = storedSheets(workspace).filter(({ system }) => !logged.has(system));
  const rounds = storedRounds(ctx, workspace).filter(({ folder }) => !logged.has(folder));
  if (sheets.length + rounds.length === 0) return log;
  const { judgeRound, judgeWorksheet } = await import("./judge-stored.ts");
  const add = (judged: Omit<Judged, "at"> | undefined, at: Date): void => {
    if (judged === undefined) return;
    log.push({ ...judged, at });
    // If this fails, nothing is lost: the design is judged again next time.
    if (existsSync(join(workspace, STATE))) logDesignEvent(SILENT, workspace, { ...judged, at });
  };
  for (const { system, at } of sheets)
    add((await judgeWorksheet(workspace, { system, isHandedIn: false }))?.judged, at);
  for (const { folder, at } of rounds) add(await judgeRound(workspace, folder), at);
  return log;
}

function storedSheets(workspace: string): { system: string; at: Date }[] {
  return ownSheets(workspace).flatMap((system) => {
    const at = sheetEditedAt(workspace, system);
    return at === undefined ? [] : { system, at };
  });
}
