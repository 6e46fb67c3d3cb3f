import { KataError } from "../../../../graders/model/index.ts";
import { ATTEMPTS, STATE, WORK_FOLDERS } from "../../../../graders/records/index.ts";
import type { StorageApi } from "../../../workspace/api/storage.ts";
import { DISK, newFile } from "./memory-disk.ts";
import { WORKSPACE, type WorkspaceStore } from "./workspace-store.ts";
import type { WorkspaceFiles } from "../../../workspace/zip/workspace-zip.ts";

/** Holds a zip of the work that each import replaced, named after the time. */
const REPLACED = `${WORKSPACE}/.replaced`;

export function browserStorage(store: WorkspaceStore): StorageApi {
  return {
    status: async () => ({
      canSave: store.canSave,
      hasWork: currentWork().size > 0,
      replacedAt: (DISK.names(REPLACED) ?? []).toReversed(),
    }),
    async exportZip({ replacedAt }) {
      if (replacedAt === undefined)
        return (await import("../../../workspace/zip/workspace-zip.ts")).writeZip(currentWork());
      const kept = DISK.file(`${REPLACED}/${replacedAt}`);
      if (kept === undefined) throw new KataError("bad-request", { why: "there is no such copy" });
      return new Blob([kept.bytes.slice()], { type: "application/zip" });
    },
    async importZip(zip) {
      const { readZip, writeZip } = await import("../../../workspace/zip/workspace-zip.ts");
      const { files, leftOut } = await readZip(zip);
      const before = currentWork();
      if (before.size > 0) {
        const bytes = new Uint8Array(await (await writeZip(before)).arrayBuffer());
        DISK.write(`${REPLACED}/${new Date().toISOString()}`, newFile(bytes));
      }
      for (const name of DISK.names(WORKSPACE) ?? [])
        if (`${WORKSPACE}/${name}` !== REPLACED) DISK.remove(`${WORKSPACE}/${name}`);
      DISK.makeFolder(`${WORKSPACE}/.kata`);
      for (const [path, file] of files) DISK.write(`${WORKSPACE}/${path}`, file);
      return { fileCount: files.size, missing: missingFolders(files, before), leftOut };
    },
  };
}

function missingFolders(files: WorkspaceFiles, before: WorkspaceFiles): string[] {
  const absent = WORK_FOLDERS.filter((it) => !hasFolder(files, it));
  const hasOnlyRecords = [...files.keys()].every((path) => path.startsWith(`${STATE}/`));
  const expected = hasOnlyRecords ? [ATTEMPTS, "worksheets"] : [STATE];
  return absent.filter((it) => expected.includes(it) || hasFolder(before, it));
}

function hasFolder(files: WorkspaceFiles, folder: string): boolean {
  return [...files.keys()].some((path) => path.startsWith(`${folder}/`));
}

function currentWork(): WorkspaceFiles {
  return new Map(
    DISK.filesUnder(WORKSPACE)
      .filter(([path]) => !path.startsWith(`${REPLACED}/`) && !path.includes("/.kata/cache/"))
      .map(([path, file]) => [path.slice(WORKSPACE.length + 1), file]),
  );
}
