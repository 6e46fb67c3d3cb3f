import type { Box } from "../../design/design.ts";
import type { Edition } from "../../task/editions/edition.ts";
import { hasFact } from "../../task/products.ts";
import type { Notes } from "./read-boxes.ts";
import type { Call } from "./call.ts";

/** Whether a workflow engine, a queue by default, is drawn as making synchronous calls and no queue operations. */
export function callsServices(box: Box, calls: readonly Call[]): boolean {
  if (box.kind !== "queue" || !hasFact(box, "workflowEngine") || /queue/i.test(box.product ?? ""))
    return false;
  const own = calls.filter(({ from, to }) => from === box || to === box);
  return (
    own.some(({ from, arrow }) => from === box && arrow === "solid") &&
    !own.some(({ text }) => /^(?:send|relay|deliver|ack)\b/.test(text))
  );
}

/** Changes a queue into a worker with the same number of machines, and updates the remark on its kind. */
export function readAsWorker(box: Box, { capacities }: Edition, { remarks }: Notes): void {
  const kind = "worker";
  const copies = box.shards === undefined ? undefined : box.shards * (box.copies ?? 1);
  Object.assign(box, { kind, capacity: capacities[kind], shards: 1, copies });
  for (const [at, remark] of remarks.entries())
    if (remark.rule === "box-kind-read-as" && remark.params.box === box.name)
      remarks[at] = { ...remark, params: { ...remark.params, kind } };
}
