import { layoutOf } from "./layout.ts";
import { readScript } from "./read-script.ts";
import { DIRECTIVES, valuesOf } from "./script.ts";
import { fixId, stageId, writtenId } from "./section-id.ts";

/** The IDs of a stage and its fixes. */
export interface StageOutline {
  /** Undefined if the ID derives from a title with a placeholder, which would have to be computed. */
  readonly id: string | undefined;
  readonly fixes: readonly string[];
  readonly keptFix: string | undefined;
}

/** A walk-through's stages in order, without computing any of its designs. */
export function outlineOf(text: string): StageOutline[] {
  return layoutOf(readScript(text, DIRECTIVES, () => {})).stages.map((stage) => {
    const kept = stage.parts.find((fix) => valuesOf(fix, "result").includes("kept"));
    return {
      id: stage.title.includes("{{") ? writtenId(stage) : stageId(stage),
      fixes: stage.parts.map(fixId),
      keptFix: kept && fixId(kept),
    };
  });
}
