import { findSystems } from "../../../designs/task/find-systems.ts";
import { valuesOf } from "../../../designs/walk-through/script.ts";
import { isSkill } from "../../../designs/task/skills.ts";
import type { ListedDrill } from "../drill-item.ts";
import { readFlawScript } from "./flaw-script.ts";

/** Every drill of this kind. It opens no definition, and grades nothing. */
export function listFlaws(workspace: string): ListedDrill[] {
  return [...findSystems(workspace).values()].flatMap((file) => {
    // In the order of the file, a drill's place would say something about its answer.
    const scripts = readFlawScript(file).toSorted((a, b) => (a.id < b.id ? -1 : 1));
    return scripts.map(({ id, system, scene, variant }, at): ListedDrill => {
      const skill = valuesOf(variant, "skill").find(isSkill);
      // One drill's fix shows the sound request, so a system's requests take turns.
      const turn = scripts.slice(0, at).filter((it) => it.scene === scene).length;
      return { kind: "flaw", id, system, skill, priority: -turn };
    });
  });
}
