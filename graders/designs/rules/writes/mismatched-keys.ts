import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Hop, stepOf } from "../../design/design.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { isSameName } from "../../text/names.ts";

/** The request whose call a recovery job repeats under another idempotency key, if there is one. */
export function requestWithOtherKey(
  { routes }: Blueprint,
  job: Route,
  call: Hop,
): string | undefined {
  const callsIn = ({ hops }: Route): Hop[] =>
    hops.filter((it) => stepOf(it) === stepOf(call) && it.attributes.key !== "query");
  // A job's later calls may be other operations, such as a refund.
  if (job.request !== undefined || callsIn(job)[0] !== call) return undefined;
  const isReadByJob = ({ verb, name }: Hop): boolean =>
    verb === "write" && job.hops.some((it) => stepOf(it) === `read ${name}`);
  const recovered = routes.filter(
    (it) => it.request !== undefined && callsIn(it).length > 0 && it.hops.some(isReadByJob),
  );
  const mayMatch = recovered.some((it) =>
    callsIn(it).some((first) => mayShareKey(it, first, call)),
  );
  return mayMatch ? undefined : recovered[0]?.request;
}

function mayShareKey({ hops }: Route, first: Hop, { keyName = "id" }: Hop): boolean {
  const isJobKey = (name = ""): boolean => isSameName(name, keyName);
  // A bare `id`, like a key without a name, may be that of any row.
  if (isJobKey("id") || isJobKey(first.keyName)) return true;
  if (first.attributes.key !== "caller") return isSameName(first.keyName ?? "id", "id");
  return (
    purposeOf(keyName) === "key" ||
    hops.some(({ attributes }) => attributes.key === "caller" && isJobKey(attributes.column))
  );
}
