import { useWorkspace } from "../../../data/use-workspace.ts";

/** The address of the static site. Undefined in `kata open`, whose addresses nobody else can open. */
export function useSite(): string | undefined {
  return useWorkspace().storage === undefined ? undefined : location.origin + location.pathname;
}
