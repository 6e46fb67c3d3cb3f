import { consumerOf, type Hop, isOneMessage, stepsBefore } from "./design.ts";

/** Whether a step says that the later steps run even if it finds a duplicate, or changes no row. */
export function goesOn({ attributes }: Hop): boolean {
  return attributes["onConflict"] === "continue";
}

/** Whether a lock or a unique key keeps two attempts from both passing the read that precedes a write. */
export function isLookupGuarded({ attributes: { key, guard } }: Hop): boolean {
  return key === "lookup" && (guard === "lock" || guard === "unique");
}

/** Whether a write's key is the ID of an earlier row, although each attempt creates its own earlier rows. */
export function isRowFresh(write: Hop, hops: readonly Hop[]): boolean {
  if (write.verb !== "write" || write.attributes.key !== "row") return false;
  const earlier = stepsBefore(write, hops).filter(
    (hop) => (hop.verb === "write" || hop.verb === "read") && !isOneMessage(hop, write),
  );
  return (
    consumerOf(write) === undefined &&
    earlier.length > 0 &&
    earlier.every(({ attributes }) => attributes.key === "fresh")
  );
}

/** Whether the name of the data says that a write records the requests or events that have been handled. */
export function isRecordOfKeys({ verb, name }: Hop): boolean {
  return verb === "write" && /idempot|dedup|processed|attempt/i.test(name);
}

/** Whether a write relies on the client's key. A key that is stated once covers its whole transaction. */
export function hasCallerKey(write: Hop, hops: readonly Hop[]): boolean {
  const { key } = write.attributes;
  if (key !== undefined) return key === "caller";
  return hops.some((it) => isOneMessage(it, write) && it.attributes.key === "caller");
}

/**
 * The conditional write that commits together with a write, and may refuse its retry without any key.
 * @param names the data whose condition can do so, according to the task
 */
export function refusingCondition(
  write: Hop,
  hops: readonly Hop[],
  names: readonly string[] = [],
): Hop | undefined {
  return hops.find(
    (it) =>
      it.verb === "write" &&
      isOneMessage(it, write) &&
      names.includes(it.name) &&
      it.attributes.guard === "state" &&
      !goesOn(it),
  );
}

/** Whether two writes are one message, or each message from the first to the second joins the transaction. */
export function commitTogether(a: Hop, b: Hop, writes: readonly Hop[]): boolean {
  if (a.to !== b.to) return false;
  const [start, end] = [Math.min(a.line, b.line), Math.max(a.line, b.line)];
  const later = writes.filter(({ to, line }) => to === a.to && line > start && line <= end);
  const joining = later.filter(({ attributes }) => attributes.commit === "together");
  return later.every((hop) => joining.some((it) => isOneMessage(it, hop)));
}
