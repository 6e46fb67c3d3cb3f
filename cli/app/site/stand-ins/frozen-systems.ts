import type { System } from "../../../../graders/designs/task/system.ts";
import type { PageData } from "../../../ui/worksheet/page-data.ts";
import { COMPUTED } from "../../../workspace/api/site-contents.ts";
import { readComputed } from "../engine/read-computed.ts";

/* The archives hold all systems, and a page needs only one. */

export function keywordSystem(slug: string): System | undefined {
  return readComputed<PageData>(COMPUTED.frozenSystems(slug))?.keywordSystem;
}

export function format2System(slug: string): System | undefined {
  return readComputed<PageData>(COMPUTED.frozenSystems(slug))?.format2System;
}
