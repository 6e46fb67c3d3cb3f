import type { SpecCode } from "../../../../graders/model/spec-job.ts";

/** The browser's module loader can copy any module, so a system needs no bundle. */
export async function withCopiers(
  code: SpecCode,
): Promise<{ code: SpecCode; maps: Map<string, never> }> {
  return { code, maps: new Map<string, never>() };
}
