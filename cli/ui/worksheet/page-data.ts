import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import type { Audience, Overrides, System } from "../../../graders/designs/index.ts";

/** What the CLI puts into a worksheet's page for its script. */
export interface PageData {
  readonly audience: Audience;
  /** The name to save under. */
  readonly file: string;
  /** The sheet as it was generated. */
  readonly markdown: string;
  readonly system: System;
  /** The assumptions that a changed requirement has overridden since the worksheet was written. */
  readonly changed?: Overrides | undefined;
}

/** A JSON string with the compressed data, since people send these pages by mail. */
export function stringifyPageData(page: PageData): string {
  const json = JSON.stringify(page);
  return JSON.stringify(btoa(strFromU8(deflateSync(strToU8(json), { level: 9 }), true)));
}

export function parsePageData(json: string): PageData {
  const bytes = inflateSync(strToU8(atob(JSON.parse(json) as string), true));
  return JSON.parse(strFromU8(bytes)) as PageData;
}
