import { useSuspenseQuery } from "@tanstack/react-query";
import type { Workspace } from "../../workspace/api/workspace.ts";
import { type Edits, SyncedFile } from "./synced-file.ts";
import { keepUnsaved, takeAbandonedEdits } from "./unsaved-edits.ts";
import { useWorkspace } from "./use-workspace.ts";
import { randomId } from "./random-id.ts";

/**
 * Opens a file for editing. It stays open as long as the tab, so leaving a page loses no edit.
 * @param blank what a missing file shows; the first edit creates the file
 */
export function useSyncedFile(path: string, blank = ""): SyncedFile {
  const workspace = useWorkspace();
  return useSuspenseQuery({
    queryKey: ["file", path],
    queryFn: () => openFile(workspace, path, blank),
    staleTime: "static",
    gcTime: Infinity,
  }).data;
}

async function openFile(
  { name, files, subscribe }: Workspace,
  path: string,
  blank: string,
): Promise<SyncedFile> {
  const stored = await files.read({ path });
  const id = `${name}/${path}`;
  const unsaved = await takeAbandonedEdits<Edits>(id);
  const file = new SyncedFile(
    path,
    { files, newLabel: randomId, keepUnsaved: (edits) => keepUnsaved(id, edits) },
    stored ?? blank,
    unsaved,
  );
  subscribe((event) => {
    const isDue =
      event.kind === "file" ? event.path === path : event.kind === "connection" && event.isOnline;
    if (isDue) void file.sync();
  });
  addEventListener("beforeunload", (event) => {
    if (!file.state.isSaved && file.state.error !== undefined) event.preventDefault();
  });
  addEventListener("pagehide", () => void file.sync());
  await file.sync();
  return file;
}
