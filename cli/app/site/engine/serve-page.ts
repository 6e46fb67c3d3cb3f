import { setPacksInUse } from "../../../../graders/model/packs-in-use.ts";
import { cachedSheet, olderDesignsCounter, ownSheets } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import type { AppMessage } from "../../../workspace/api/messages.ts";
import { MOUNTS, type SiteContents } from "../../../workspace/api/site-contents.ts";
import {
  type AnyOperation,
  CallAnswerer,
  operationsByName,
} from "../../../workspace/adapter/answer-calls.ts";
import { localWorkspace } from "../../../workspace/adapter/local-workspace.ts";
import { sendToPage } from "../engine-messages.ts";
import { withDownloads } from "./download.ts";
import { KeptGrades } from "./kept-grades.ts";
import { downloadAhead } from "./mount-contents.ts";
import { browserStorage } from "./storage.ts";
import { WORKSPACE, WorkspaceStore } from "./workspace-store.ts";

/** Matches the bundles to prefetch for a search, which reads many of them. */
const SEARCHED = /^contents\/(lesson|manual)\b/;

/** Answers the page's calls with the workspace that `kata open` serves, on the disk in memory. */
export async function servePage(contents: SiteContents): Promise<void> {
  // Sites on one host, such as a user's GitHub Pages, share the browser's storage.
  const name = `kata ${new URL(".", location.href).pathname}`;
  const store = await WorkspaceStore.open(name);
  const grades = new KeptGrades(name, contents.version);
  await Promise.all([store.sync(), grades.restore()]);
  const otherTabs =
    store.canSave && "BroadcastChannel" in globalThis ? new BroadcastChannel(name) : undefined;
  otherTabs?.addEventListener("message", () => void store.sync().catch(() => {}));

  /** Wraps an operation: loads other tabs' changes first, and stores its own changes before it answers. */
  const withStorage: (run: AnyOperation) => AnyOperation = (run) => async (input, options) => {
    await store.sync();
    try {
      return await withDownloads(() => run(input, options));
    } finally {
      await grades.store();
      if (await store.sync()) otherTabs?.postMessage("changed");
    }
  };
  const withLock: (run: AnyOperation) => AnyOperation = (run) => (input, options) =>
    store.canSave && navigator.locks !== undefined
      ? navigator.locks.request(name, () => run(input, options))
      : run(input, options);

  const {
    name: _,
    subscribe,
    ...areas
  } = localWorkspace(contextOf(contents), new AbortController().signal);
  const recordSheet: typeof areas.progress.recordSheet = async (sheet) => {
    await areas.progress.recordSheet(sheet);
    // Cache the grade while the grader is loaded, so that the next visit need not download it.
    await cachedSheet(WORKSPACE, sheet.system);
  };
  const find: typeof areas.search.find = async (query) => {
    await downloadAhead(Object.keys(contents.bundles).filter((it) => SEARCHED.test(it)));
    return await areas.search.find(query);
  };
  const operations = operationsByName({
    ...areas,
    progress: { ...areas.progress, recordSheet },
    search: { ...areas.search, find },
    storage: browserStorage(store),
  });
  for (const [operation, run] of operations) {
    // Grading runs without the lock: it takes seconds, would block other tabs' saves, and only appends history.
    const isLong =
      operation.startsWith("katas.") || ["scaling.run", "scaling.hint"].includes(operation);
    operations.set(operation, isLong ? withStorage(run) : withLock(withStorage(run)));
  }
  // If this fails, because the browser is offline or full, the next visit or edit tries again.
  const countOlderDesigns = async (): Promise<void> => {
    if (ownSheets(WORKSPACE).length === 0) return;
    await withLock(withStorage(olderDesignsCounter(WORKSPACE)))(undefined, {}).catch(() => {});
  };
  await countOlderDesigns();
  const importZip = operations.get("storage.importZip");
  operations.set("storage.importZip", async (zip, options) => {
    const imported = await importZip?.(zip, options);
    await countOlderDesigns();
    return imported;
  });
  const answerer = new CallAnswerer(operations, sendToPage);
  addEventListener("message", ({ data }: MessageEvent<AppMessage>) => answerer.receive(data));
  subscribe((event) => sendToPage({ kind: "event", event }));
  sendToPage({ kind: "welcome", name, secret: "", operations: [...operations.keys()] });
}

function contextOf({ root, packs }: SiteContents): CliContext {
  const nowhere = { write: (): boolean => true };
  const locations = packs.map((namespace) => {
    const dir = MOUNTS.pack(namespace);
    return { namespace, dir, source: namespace, indexFile: undefined, given: true };
  });
  setPacksInUse(WORKSPACE, locations);
  return {
    cwd: WORKSPACE,
    root,
    packs: locations,
    now: () => new Date(),
    env: {},
    stdout: nowhere,
    stderr: nowhere,
    isTty: false,
    stderrIsTty: false,
    columns: 80,
    color: false,
    inBrowser: true,
  };
}
