import type { Finding } from "../../../../graders/designs/index.ts";

export function findingTitle({ check, label, box }: Finding): string {
  if (check === "sizes") return `Size ${box}`;
  return check === "peak" ? "Overloaded at the peak" : label;
}
