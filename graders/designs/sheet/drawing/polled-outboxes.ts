import { ancestorsOf, type Hop, isDurableWrite, type Path } from "../../design/design.ts";
import { isPoll, isSameTable } from "../../design/own-values.ts";
import type { DesignTask } from "../../task/design-parts.ts";

/**
 * Joins each job that passes a request's outbox on to a queue into that request, just before the queue delivers.
 * The table is an outbox by its use, whatever its name.
 */
export function joinOutboxJobs(task: DesignTask, paths: readonly Path[]): Path[] {
  let all = [...paths];
  for (const job of paths.filter(({ request }) => request === undefined)) {
    const [poll] = job.hops;
    const send = job.hops.find(({ verb }) => verb === "send");
    if (poll === undefined || send === undefined || !isPoll(poll, job)) continue;
    if (poll.name in task.data || job.hops.some(({ verb }) => verb === "deliver")) continue;
    const users = all.filter((it) => it !== job && it.hops.some((hop) => isSameTable(hop, poll)));
    const joined = users.flatMap((request) => withJob(request, job, poll, send) ?? []);
    if (joined.length === 0 || joined.length < users.length) continue;
    all = all.filter((it) => it !== job).map((it) => joined[users.indexOf(it)] ?? it);
  }
  return all;
}

/**
 * Undefined unless the request only adds one row to the table, and draws what the queue delivers. Only a table that is
 * called `outbox` also takes over a delivery that the request feeds itself.
 */
function withJob(path: Path, job: Path, poll: Hop, send: Hop): Path | undefined {
  const [row, ...others] = path.hops.filter((hop) => isSameTable(hop, poll));
  if (path.request === undefined || row === undefined) return undefined;
  if (others.length > 0 || !isDurableWrite(row) || row.isDelete === true) return undefined;
  const isDelivery = (hop: Hop): boolean =>
    hop.verb === "deliver" && hop.from === send.to && (!hop.parent || poll.name === "outbox");
  const consumed = path.hops.filter((hop) => [hop, ...ancestorsOf(hop)].some(isDelivery));
  if (consumed.length === 0 || consumed.includes(row)) return undefined;

  const copies = new Map<Hop | undefined, Hop>();
  const ordered = [...path.hops.filter((it) => !consumed.includes(it)), ...job.hops, ...consumed];
  for (const hop of ordered) {
    const isOfJob = job.hops.includes(hop);
    const isStart = isOfJob && hop.parent === undefined;
    const parent = isStart ? row : isDelivery(hop) ? send : hop.parent;
    const isRenamed = isSameTable(hop, poll) && hop.name !== "outbox";
    copies.set(hop, {
      ...hop,
      parent: copies.get(parent),
      ...(isRenamed && { name: "outbox", ownName: hop.ownName ?? hop.name }),
      ...(isOfJob && { isBeforeReply: false }),
      ...(isStart && { outboxOf: poll.to }),
    });
  }
  return { ...path, hops: [...copies.values()], openLine: path.openLine ?? job.openLine };
}
