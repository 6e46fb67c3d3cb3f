import type { OpenPoint } from "../../model/open-point.ts";
import type { Doubt } from "./program.ts";
import type { ResolvedSource } from "./resolve-source.ts";
import type { Selection } from "./select-steps.ts";

/**
 * What the jobs that kata cannot run mean for a result. Such a job might free a row or return a payment, but only
 * after a request has written the data that the job looks at first. If it does a request's own work, nothing can run.
 */
export function doubtsAboutJobs(
  sources: readonly ResolvedSource[],
  selection: Selection,
): { doubts: Doubt[]; points: OpenPoint[]; boxes: string[] } {
  const requests = sources.filter(({ kind }) => kind === "request");
  const doubts: Doubt[] = [];
  const points: OpenPoint[] = [];
  const boxes = new Set<string>();
  for (const { accesses, steps } of sources.filter(({ kind }) => kind === "unrun")) {
    const own = [...accesses.values()];
    const [first] = own;
    const write = own.find(({ isWrite, data }) => isWrite && selection.data.has(data));
    const call = steps.find(({ verb }) => verb === "call");
    const feeding = requests.filter((it) =>
      [...it.accesses.values()].some(({ isWrite, data }) => isWrite && data === first?.data),
    );
    const after = first?.isWrite === false ? feeding.flatMap(({ request }) => request ?? []) : [];
    if (first === undefined || (first.isWrite === false && after.length === 0)) continue;
    const box = first.node.from;
    const params = { box, callsProvider: call !== undefined };
    if (call !== undefined)
      doubts.push({
        point: { rule: "refund-not-run", params: { box }, line: call.line },
        prevents: "lost payment",
        after,
      });
    if (write === undefined) continue;
    const point: OpenPoint = { rule: "job-not-run", params, line: write.node.line };
    boxes.add(box);
    doubts.push({ point, prevents: "refusal", after });
    if (requests.some((it) => it.steps.some(({ line }) => line === write.node.line)))
      points.push(point);
  }
  return { doubts, points, boxes: [...boxes] };
}
