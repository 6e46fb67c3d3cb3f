import type { Protection } from "../../../../graders/model/grade-report.ts";

export function activeProtections(): Protection[] {
  return [
    {
      id: "static-check",
      active: true,
      detail: "your code is scanned for forbidden APIs before it runs",
    },
    { id: "sandboxed-frame", active: true, detail: "your code has no storage and no network" },
    { id: "deadline", active: true, detail: "each property has its own limit" },
    {
      id: "heap-limit",
      active: false,
      detail: "your code may use as much memory as the browser allows",
    },
  ];
}
