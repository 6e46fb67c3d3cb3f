import type { System } from "../../../graders/designs/task/system.ts";
import type { PageData } from "../../ui/worksheet/page-data.ts";

const pages = new Map<string, PageData>();

/** The module that this replaces reads older definitions from a file. A browser gets them with each system. */
export function provideFrozenSystems(page: PageData): void {
  pages.set(page.system.slug, page);
}

export function keywordSystem(slug: string): System | undefined {
  return pages.get(slug)?.keywordSystem;
}

export function format2System(slug: string): System | undefined {
  return pages.get(slug)?.format2System;
}
