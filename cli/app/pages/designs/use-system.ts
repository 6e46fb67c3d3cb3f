import type { PageData } from "../../../ui/worksheet/page-data.ts";
import { useData } from "../../data/use-workspace.ts";
import { provideFrozenSystems } from "../../stand-ins/frozen-systems.ts";

export function useSystem(system: string, audience: "candidate" | "round" = "candidate"): PageData {
  return useData(["design", system, audience], async ({ designs }) => {
    const page = await designs.open({ system, audience });
    provideFrozenSystems(page);
    return page;
  });
}
