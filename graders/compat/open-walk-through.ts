import { withoutPeriod } from "../designs/text/without-period.ts";
import { KataError } from "../model/kata-error.ts";
import { readWalkThroughFile } from "../designs/definition/read-definition-file.ts";
import type { System } from "../designs/definition/system.ts";
import { findSystem } from "../designs/load/open-system.ts";
import { playScript } from "../designs/walk-through/play-script.ts";
import { presentPlay } from "../designs/walk-through/present-play.ts";
import type { WalkThrough } from "../designs/walk-through/walk-through.ts";
import { renderBlank } from "./render-markdown.ts";

/**
 * Computes a system's walk-through. Undefined if it has none.
 * @throws KataError `definition-invalid`
 */
export function openWalkThrough(workspace: string, system: System): WalkThrough | undefined {
  const { slug, design: task } = system;
  const text = readWalkThroughFile(findSystem(workspace, slug));
  if (text === undefined || task === undefined) return undefined;
  const play = playScript(text, system, task, renderBlank);
  if (!Array.isArray(play)) return presentPlay(play);
  const lines = play.map(({ line, message }) => `\n  walk-through.md:${line} ${message}`);
  throw new KataError("definition-invalid", {
    slug,
    why: withoutPeriod(`its walk-through cannot be read${lines.join("")}`),
  });
}
