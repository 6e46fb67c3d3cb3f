import type { PageData } from "../../../ui/worksheet/page-data.ts";
import { useData } from "../../data/use-workspace.ts";

export function useSystem(system: string): PageData {
  return useData(["design", system, "candidate"], ({ designs }) =>
    designs.open({ system, audience: "candidate" }),
  );
}
