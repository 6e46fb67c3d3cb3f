import { useQuery } from "@tanstack/react-query";
import type { Course } from "../../workspace/api/designs.ts";
import { useWorkspace } from "./use-workspace.ts";

/** The user's courses. No page waits for them, so there are none until they have been read. */
export function useCourses(): readonly Course[] {
  const { designs } = useWorkspace();
  return useQuery({ queryKey: ["courses"], queryFn: () => designs.courses() }).data ?? [];
}
