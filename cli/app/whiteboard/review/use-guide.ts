import type { Challenge } from "../../../../graders/designs/index.ts";
import { challengesOf } from "../../../../graders/worksheets/index.ts";
import { usePage } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";

/** A challenge's explanation, techniques and follow-up. Undefined if the entry is not a challenge. */
export function useGuide(id: string): Challenge | undefined {
  const { system } = usePage();
  const { run } = useWhiteboard();
  return run && challengesOf(system.design).find((it) => it.id === id);
}
