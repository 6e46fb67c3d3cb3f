import type { Audience } from "../../../graders/designs/index.ts";
import type { DesignSummary } from "./designs.ts";
import type { PathList } from "./path-list.ts";

/* What `kata open --export` writes for the site's engine, which sees it as a read-only disk. */

export const CONTENTS_FILE = "contents.json";

/** Where the engine sees kata's own package, a collection from `KATA_ROOT`, and a pack. */
export const MOUNTS = {
  package: "/kata",
  collection: "/collection",
  pack: (namespace: string): string => `/packs/${namespace}`,
} as const;

/** What the export has computed, so that the engine needs neither Node's parser nor every file. */
export const COMPUTED = {
  /** By slug: `Prebuilt`. */
  hashes: "/computed/hashes.json",
  /** By slug: `SystemDescription`. */
  systems: "/computed/systems.json",
  /** By slug: `OfferedSystem`. */
  offers: "/computed/offers.json",
  /** A walk-through's `Outline`. */
  outline: (slug: string): string => `/computed/outlines/${slug}.json`,
  /** A problem's `WalkThrough`, packed with `packLines` and gzipped, since it is very repetitive. */
  walkThrough: (slug: string): string => `/computed/answers/${slug}.walk-through.json.gz`,
  /** The text of `defaultSheet`. */
  sheet: (slug: string, kind: Audience): string => `/computed/${kind}/${slug}.sheet.json`,
  /** By the name of a lesson or a technology's page: `ReadingDescription`. */
  readings: "/computed/readings.json",
  /** A lesson's `LessonQuestion` list. Like the lesson's own path, this path ends in the chapter's name. */
  questions: (lesson: string): string => `/computed/questions/${lesson.replace(":", "/")}.json`,
  /** A pack's `CatalogEntry` list. */
  packIndex: (namespace: string): string => `/computed/packs/${namespace}.json`,
} as const;

export type SystemDescription = Pick<DesignSummary, "title" | "level" | "prompt">;

export interface SiteContents {
  /** Changes whenever the site does. */
  readonly version: string;
  /** The main collection: one of `MOUNTS`. */
  readonly root: string;
  readonly packs: readonly string[];
  /** The addresses of Python's runtime, which is downloaded on first use. The memory is gzipped. */
  readonly python: Readonly<Record<"wasm" | "memory", string>>;
  /** All files outside the folders of `secondListing`. */
  readonly bundles: Listing;
  /** The folders of the specs and solutions, and the address of their `Listing`. Most pages never download it. */
  readonly secondListing: { readonly folders: readonly string[]; readonly address: string };
}

/** By the address of a bundle: the paths of the files in it. */
export type Listing = Readonly<Record<string, PathList>>;

/** Files that are needed together, by path. A file that is not UTF-8 is in base64. */
export type Bundle = Readonly<Record<string, string | { readonly base64: string }>>;
