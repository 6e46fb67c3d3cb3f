import { BadZip, unzip, zip, type ZipFiles } from "./zip-file.ts";

/** By path, relative to the workspace. */
export type WorkspaceFiles = ZipFiles;

const FOLDER_IN_ZIP = "kata-workspace";
/** The folders in which kata keeps a user's work. */
const WORK_FOLDER = /^(\.kata|attempts|worksheets|mocks|interviews|repairs)\//;

export function writeZip(files: WorkspaceFiles): Promise<Blob> {
  return zip(files, FOLDER_IN_ZIP);
}

/** The workspace in a zip, at whatever depth it is. @throws KataError `bad-zip` */
export function readZip(archive: Blob): Promise<WorkspaceFiles> {
  return unzip(archive, (paths) => {
    const chosen = chooseWorkspace(paths);
    if (chosen === undefined) throw new BadZip("it holds no kata workspace");
    return chosen;
  });
}

/** The paths of the workspace in a zip, by their paths in the workspace. Undefined if it has none. */
export function chooseWorkspace(paths: readonly string[]): Map<string, string> | undefined {
  const root = findRoot(paths);
  if (root === undefined) return undefined;
  return new Map(
    paths
      .filter((path) => path.startsWith(root) && WORK_FOLDER.test(path.slice(root.length)))
      .map((path) => [path.slice(root.length), path]),
  );
}

/** The outermost folder that holds work. It ends in a slash, unless it is the top of the zip. */
function findRoot(paths: readonly string[]): string | undefined {
  const roots = paths.flatMap((path) => {
    const names = path.split("/");
    const depth = names.findIndex((_, at) => WORK_FOLDER.test(names.slice(at, at + 2).join("/")));
    return depth < 0 ? [] : [names.slice(0, depth)];
  });
  const leastDepth = roots.reduce((least, { length }) => Math.min(least, length), Infinity);
  const [root, other] = new Set(
    roots.flatMap((names) => (names.length > leastDepth ? [] : [...names, ""].join("/"))),
  );
  if (other !== undefined) throw new BadZip("it holds more than one workspace");
  return root;
}
