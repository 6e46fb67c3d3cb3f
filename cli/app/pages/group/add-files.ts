import { formatLimit, MAX_BYTES } from "../../../../graders/model/index.ts";
import type { GroupApi } from "../../../workspace/api/group.ts";

type Added = Awaited<ReturnType<GroupApi["add"]>>;

/** Sends files to the workspace one member at a time, so that each request stays within the size limit. */
export async function addFiles(group: GroupApi, files: readonly File[]): Promise<Added> {
  const results: Added[] = [];
  for (const batch of byMember(files)) {
    const [first] = batch;
    const bytes = batch.reduce((sum, { size }) => sum + size, 0);
    if (first !== undefined && bytes > MAX_BYTES.addedShare) {
      const why = `it is larger than ${formatLimit(MAX_BYTES.addedShare)}`;
      results.push({ added: [], leftOut: [{ file: first.name, why }], hasOwn: false });
      continue;
    }
    const encoded = batch.map(async (it) => ({ name: it.name, base64: await base64Of(it) }));
    results.push(await group.add(await Promise.all(encoded)));
  }
  const added = new Map(results.flatMap((it) => it.added).map((it) => [it.member, it]));
  return {
    added: [...added.values()],
    leftOut: results.flatMap(({ leftOut }) => leftOut),
    hasOwn: results.some(({ hasOwn }) => hasOwn),
  };
}

/** The dropped files, and those in the dropped folders. Call it during the drop event. */
export async function droppedFiles({ items, files }: DataTransfer): Promise<File[]> {
  const entries = [...items].map((item) => item.webkitGetAsEntry());
  const folders = entries.filter((it): it is FileSystemDirectoryEntry => it?.isDirectory === true);
  const loose = [...files].filter(({ name }) => !folders.some((it) => it.name === name));
  const inside = (await Promise.all(folders.map(filesIn))).flat();
  return [
    ...loose,
    ...inside.filter(({ name }) => /^[^.].*\.(json|zip|7z|rar|tar|t?gz)$/i.test(name)),
  ];
}

/** Groups the files by member. A share in the first format is two files, which must be sent together. */
function byMember(files: readonly File[]): File[][] {
  const batches = new Map<string, File[]>();
  for (const file of files) {
    const key = file.name.replace(".kata-details", ".kata");
    const batch = batches.get(key) ?? [];
    // Zips from the static site all have the same name, so a repeated name starts a new batch.
    const isTaken = batch.some(({ name }) => name === file.name);
    if (isTaken) batches.set(`${key} ${batches.size}`, [file]);
    else batches.set(key, [...batch, file]);
  }
  return [...batches.values()];
}

async function filesIn(folder: FileSystemDirectoryEntry): Promise<File[]> {
  const reader = folder.createReader();
  const files: Promise<File>[] = [];
  // `readEntries` returns a folder's entries in batches, and an empty batch marks the end.
  for (;;) {
    const part = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (part.length === 0) return await Promise.all(files);
    for (const entry of part.filter((it): it is FileSystemFileEntry => it.isFile))
      files.push(new Promise((resolve, reject) => entry.file(resolve, reject)));
  }
}

function base64Of(file: File): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () =>
      resolve((reader.result as string).replace(/^[^,]*,?/, "")),
    );
    reader.addEventListener("error", () => reject(new Error(`${file.name} cannot be read.`)));
    reader.readAsDataURL(file);
  });
}
