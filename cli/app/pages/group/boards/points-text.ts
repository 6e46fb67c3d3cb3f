import type { MemberDesign } from "./column.ts";

export function pointsText({ points, passes }: MemberDesign): string {
  return passes ? `${points} points, passes` : `${points} points, fails`;
}
