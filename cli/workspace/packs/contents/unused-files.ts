import { type Dirent, existsSync, readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { isSystemFile, readTextFile, withSlashes } from "../../../../graders/files/index.ts";
import { packManifest } from "../../../../graders/katas/index.ts";
import { anyOf, wordList } from "../../../../graders/model/index.ts";
import { adviceForFile, adviceForFolder, SYSTEMS } from "./misplaced-advice.ts";
import type { PackContents } from "./pack-contents.ts";
import { filesForAuthor, filesInUse } from "./used-files.ts";

/** A file or folder in a pack that kata does not use. */
export interface UnusedFile {
  /** Relative to the pack's folder, with forward slashes. A folder's path ends with a slash. */
  readonly path: string;
  /** Where it belongs, or what else to do, if that can be guessed. */
  readonly advice: string | undefined;
}

const DOCUMENT_NAMES = wordList(`
  readme licen[sc]e copying notice authors changelog contributing security code_of_conduct
`);
const PROJECT_DOCUMENT = new RegExp(`^${anyOf(DOCUMENT_NAMES)}(?:[.-][^/]*)?$`, "i");

const NPM_FILE_NAMES = [
  /package(?:-lock)?\.json/,
  /npm-shrinkwrap\.json/,
  /yarn\.lock/,
  /pnpm-lock\.yaml/,
  /bun\.lockb?/,
  /[^/]+\.tgz/,
];
const NPM_FILE = new RegExp(`^${anyOf(NPM_FILE_NAMES)}$`);

/**
 * Paths that are never reported: the usual files of a repository or npm package, and those that kata writes when the
 * coach works in the folder.
 */
const NOT_CONTENT = [
  /(?:^|\/)(?:\.[^/]*|node_modules)$/,
  PROJECT_DOCUMENT,
  NPM_FILE,
  /^(?:tsconfig[^/]*\.json|[^/]+\.config\.[cm]?[jt]s|proof\.json)$/,
  /^(?:katas|solutions|spec|worksheets(?:\/.+)?)\/README\.md$|^katas\/RULES\.md$/,
  /^(?:attempts|interviews|mocks|results)$/,
  /^worksheets\/(?:system\.schema\.json|(?!(?:answer|flaws|walk-?through)\.)[^/]+\.(?:md|html))$/,
];

/** A folder with one of these is a student's copy or an exported site. */
const OUTPUT_MARKERS = ["proof.json", "kata-site.json"];

/** Maximum folder depth to scan. kata reads nothing deeper. */
const MAX_DEPTH = 5;

/** Everything in a pack's folder that kata does not use, drafts included. It follows no link. */
export function findUnusedFiles(contents: PackContents): UnusedFile[] {
  const { root } = contents.pack;
  const pathOf = (file: string): string => withSlashes(relative(root, file));
  const used = [...filesInUse(contents), ...filesForAuthor(contents)].map(pathOf);
  // Skipped design problems get their own warning, so they are not reported as unused.
  const skipped = contents.skippedTasks.flatMap(({ slug, path }) =>
    slug === undefined ? path : [`${SYSTEMS}/${slug}`, `${SYSTEMS}/${slug}.json`],
  );
  const known = new Set([...used, ...skipped, ...ignoredByAuthor(root)]);

  const inFolder = (folder: string): UnusedFile[] =>
    entriesOf(join(root, folder)).flatMap((entry): UnusedFile[] => {
      const path = folder + entry.name;
      if (known.has(path) || isSystemFile(entry.name) || NOT_CONTENT.some((it) => it.test(path)))
        return [];
      if (!entry.isDirectory()) return [{ path, advice: adviceForFile(path, contents) }];
      if (used.some((file) => file.startsWith(`${path}/`))) return inFolder(`${path}/`);
      if (OUTPUT_MARKERS.some((name) => existsSync(join(root, path, name)))) return [];
      const whole = { path: `${path}/`, advice: adviceForFolder(path, contents) };
      if (path.split("/").length >= MAX_DEPTH) return [whole];
      const parts = inFolder(whole.path);
      const isOneMatter =
        whole.advice !== undefined || parts.every(({ advice }) => advice === undefined);
      return parts.length > 0 && isOneMatter ? [whole] : parts;
    });

  const drafts = contents.drafts.map(({ paths }) => ({
    path: `${pathOf(paths.kataDir)}/`,
    advice: 'This kata is a draft. When it is ready, set "status": "stable" in its kata.json.',
  }));
  return [...drafts, ...inFolder("")];
}

/** The paths under `kata.ignore` in package.json, which `readPack` has found to be readable. */
function ignoredByAuthor(root: string): string[] {
  const { kata } = JSON.parse(readTextFile(packManifest(root))) as {
    kata: { ignore?: unknown };
  };
  return [kata.ignore]
    .flat()
    .filter((path) => typeof path === "string")
    .map((path) => path.replace(/^\.\/|\/$/g, ""));
}

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).toSorted((a, b) =>
      a.name < b.name ? -1 : 1,
    );
  } catch {
    return []; // Ignores an unreadable folder, since it cannot end up in a student's copy or a site either.
  }
}
