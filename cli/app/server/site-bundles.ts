import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { brotliDecompressSync, gzipSync } from "node:zlib";
import { openSystemFile, packSystems, sharedSources } from "../../../graders/designs/index.ts";
import { filesUnder, isSamePath, PACKAGE_ROOT, withSlashes } from "../../../graders/files/index.ts";
import {
  catalogEntry,
  kataTrees,
  packManifest,
  packProof,
  referenceHash,
  specHash,
} from "../../../graders/katas/index.ts";
import type { Kata, Pack } from "../../../graders/model/index.ts";
import {
  describeReading,
  lessonNames,
  lessonsOfPack,
  type OfferedSystem,
  readLessonQuestions,
  technologyNames,
  technologyReading,
} from "../../../graders/study/index.ts";
import { manualFiles } from "../../workspace/adapter/reading/manual-files.ts";
import {
  type Bundle,
  COMPUTED,
  MOUNTS,
  type SystemDescription,
} from "../../workspace/api/site-contents.ts";
import { finishBuild } from "../../workspace/finish-build.ts";
import { canOpen } from "../../workspace/packs/contents/design-task-files.ts";
import { readPackContents } from "../../workspace/packs/contents/pack-contents.ts";
import { filesInUse } from "../../workspace/packs/contents/used-files.ts";

/** The files and folders of this package that the engine reads, besides its katas and the manual. */
const PACKAGE_FILES = [
  "package.json",
  "katas/RULES.md",
  "dist/answer-passages.json.gz",
  "dist/answer-products.json",
  "dist/diagrams.json.gz",
  "dist/exercise-passages.json.gz",
  "dist/worksheets/guide.html.gz",
  "graders/katas/catalog/hash/judge-0.1.0.br",
];
const PACKAGE_FOLDERS: Readonly<Record<string, RegExp>> = {
  "dist/worksheets": /\.json\.gz$/,
  "docs/pictures": /\.(svg|png)$/,
  "templates/attempt": /./,
  "templates/plan": /./,
  // From a design problem's own folder, include only the task, answers, walk-through and flaws.
  "templates/worksheets":
    /^(?!new\/|page\/|systems\/[^/]+\/(?!(?:task|answer(?:-\d+)?|walk-through|flaws)\.md$))/,
};

/** Which bundle a file goes into, so that a page downloads little besides what it shows. The first match counts. */
const BUNDLES: readonly (readonly [path: RegExp, name: string])[] = [
  [/\/templates\/plan\/(plan|first-curriculum)\.json$/, "course-$1"],
  [/\/dist\/catalog\.json$|^\/computed\/readings\.json/, "catalog"],
  [/\/package\.json$|^\/computed\/packs\/|\/templates\/plan\//, "start"],
  [/^\/packs\/([^/]+)\/(?!worksheets\/|.*\/cards\.yaml$|katas\/[^/]+\/README\.md$)/, "pack-$1"],
  [/\/cards\.yaml$/, "cards"],
  [/\/worksheets\/guide\.html\.gz$/, "guide-file"],
  [/\/flaws\.md$/, "flaws"],
  [/\/katas\/([^/]+)\/README\.md$/, "lesson-$1"],
  [/^\/computed\/questions\/(?:[^/]+\/)?([^/]+)\.json$/, "lesson-$1"],
  [/\/katas\/technologies\/|\/answer-products\.json$/, "technologies"],
  [/\/(?:answer|exercise)-passages\.json\.gz$/, "search"],
  [/\/docs\/pictures\/([\w-]+)\.png$/, "screenshot-$1"],
  [/\/docs\/pictures\/|\/diagrams\.json\.gz$/, "pictures"],
  [/\/docs\/(\w+)\//, "manual-$1"],
  [/\/docs\/|^\/\w+\/\w+\.md$/, "manual"],
  [/^\/computed\/(?:systems\.json|offers\.json|outlines\/)/, "systems"],
  [/^\/computed\/answers\/([a-z\d-]+)\./, "answer-$1"],
  [/^\/computed\/(?:candidate|round)\/([a-z\d-]+)\./, "sheet-$1"],
  [/\/dist\/worksheets\/([a-z\d-]+)\./, "system-$1"],
  [/\/worksheets\/systems\/([a-z\d-]+)[./]/, "definition-$1"],
  [/\/templates\/worksheets\//, "worksheets"],
  [/\/judge-/, "pack-hashes"],
  [/^\/\w+\/(?:katas|spec|solutions)\/[^/]+\/([^/]+)\//, "kata-$1"],
  [/^/, "katas"],
];

export interface SiteLibrary {
  /** The root folder of the main collection. */
  readonly root: string;
  readonly packs: readonly Pack[];
  /** The katas of the main collection and of the packs. */
  readonly katas: readonly Kata[];
  /** What `computedAnswers` returns. Without it, the engine computes the same in the browser. */
  readonly answers?: ReadonlyMap<string, unknown>;
}

export function mountOf(root: string): string {
  return isSamePath(root, PACKAGE_ROOT) ? MOUNTS.package : MOUNTS.collection;
}

/** All that the site's engine can read, by the name of its bundle. */
export async function siteBundles(library: SiteLibrary): Promise<Map<string, Bundle>> {
  finishBuild();
  const bundles = new Map<string, Record<string, Bundle[string]>>();
  for (const [path, bytes] of new Map([
    ...copiedFiles(library),
    ...(await computedFiles(library)),
  ])) {
    const [pattern = /^/, template = ""] = BUNDLES.find(([it]) => it.test(path)) ?? [];
    const name = template.replace("$1", pattern.exec(path)?.[1] ?? "");
    const bundle = bundles.get(name) ?? {};
    bundle[path] = isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString("base64") };
    bundles.set(name, bundle);
  }
  return bundles;
}

function copiedFiles({ root, packs }: SiteLibrary): [string, Buffer][] {
  const own = [
    ...manualFiles().values(),
    ...PACKAGE_FILES.map((file) => join(PACKAGE_ROOT, file)),
    ...Object.entries(PACKAGE_FOLDERS).flatMap(([folder, wanted]) => {
      const dir = join(PACKAGE_ROOT, folder);
      return filesUnder(dir).filter((file) => wanted.test(withSlashes(relative(dir, file))));
    }),
  ];
  const collection = kataTrees(root)
    .flatMap(filesUnder)
    .filter((file) => !file.endsWith("verdicts.json"));
  return [
    ...mounted(PACKAGE_ROOT, MOUNTS.package, own),
    ...mounted(root, mountOf(root), collection),
    ...packs.flatMap((pack) => mounted(pack.root, MOUNTS.pack(pack.namespace), filesOfPack(pack))),
  ];
}

/** The files of a pack that students use. Drafts and a coach's notes are not published. */
function filesOfPack(pack: Pack): string[] {
  const { root, isForStudents } = pack;
  // A student pack's verification record covers every file in these folders, so include them all.
  const proven = isForStudents ? [packProof(root), ...kataTrees(root).flatMap(filesUnder)] : [];
  const contents = readPackContents(pack);
  const inUse = filesInUse({ ...contents, designTasks: contents.designTasks.filter(canOpen) });
  const files = [packManifest(root), ...proven, ...inUse];
  return files.filter((file) => existsSync(file));
}

function mounted(root: string, mount: string, files: readonly string[]): [string, Buffer][] {
  return files.map((file) => {
    const path = `${mount}/${withSlashes(relative(root, file))}`;
    return [path, servedBytes(path, readFileSync(file))];
  });
}

function servedBytes(path: string, bytes: Buffer): Buffer {
  if (/^\/kata\/graders\/.*\.br$/.test(path)) return brotliDecompressSync(bytes);
  // The first page loads these files, so they keep only what the engine reads.
  if (path === `${MOUNTS.package}/package.json`)
    return Buffer.from(JSON.stringify(JSON.parse(bytes.toString()), ["name", "version"]));
  if (/^\/kata\/templates\/plan\/.*\.json$/.test(path))
    return Buffer.from(JSON.stringify(JSON.parse(bytes.toString())));
  return bytes;
}

async function computedFiles({
  root,
  packs,
  katas,
  answers = new Map(),
}: SiteLibrary): Promise<[string, Buffer][]> {
  const ofPacks = packs
    .flatMap(({ root: dir, namespace }) => packSystems(dir, namespace))
    .filter(canOpen);
  const entriesOf = (namespace?: string): object[] =>
    katas.filter(({ pack }) => pack?.namespace === namespace).map(catalogEntry);
  const hashes = katas.map((kata) => [
    kata.slug,
    { specHash: specHash(kata), referenceHash: referenceHash(kata) },
  ]);
  // If two design problems share a slug, the later entry wins, so the one in use is added last.
  const descriptions: Record<string, SystemDescription> = {};
  const offers: Record<string, OfferedSystem> = {};
  for (const { slug, file } of [...sharedSources([]), ...ofPacks].toReversed()) {
    const { title, level, prompt, katas: practice } = await openSystemFile(file);
    descriptions[slug] = { title, level, prompt };
    offers[slug] = { slug, level, katas: practice.map((kata) => ({ slug: kata.slug })) };
  }
  const readings = [
    ...lessonNames(PACKAGE_ROOT),
    ...technologyNames(PACKAGE_ROOT).map(technologyReading),
  ].map((name) => [name, describeReading(name)]);
  const lessons = [...lessonNames(root).map((name) => ({ name })), ...packs.flatMap(lessonsOfPack)];
  const values: (readonly [string, unknown])[] = [
    [`${mountOf(root)}/dist/catalog.json`, entriesOf()],
    [COMPUTED.hashes, Object.fromEntries(hashes)],
    [COMPUTED.systems, descriptions],
    [COMPUTED.offers, offers],
    ...answers,
    [COMPUTED.readings, Object.fromEntries(readings)],
    ...lessons.map((it) => [COMPUTED.questions(it.name), readLessonQuestions(root, it)] as const),
    ...packs.map(({ namespace }) => [COMPUTED.packIndex(namespace), entriesOf(namespace)] as const),
  ];
  return values.map(([path, value]) => {
    const json = Buffer.from(JSON.stringify(value));
    return [path, path.endsWith(".gz") ? gzipSync(json) : json];
  });
}
