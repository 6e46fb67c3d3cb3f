import { type Calculation, usesOf } from "../../calculate/calculation.ts";
import { type Box, isSized, stepOf } from "../../design/design.ts";

/** A learner's first design. One server is too little for this request. */
export const GUIDED = { system: "url-shortener", request: "redirect", step: "read links" } as const;
/** Room for a load balancer. Whoever draws more has gone their own way. */
const MAX_STEPS = 3;

export type GuideStage =
  | { readonly name: "addService" }
  | { readonly name: "addDatabase" }
  | {
      readonly name: "callService" | "readDatabase" | "size" | "overloaded" | "fixed";
      readonly service: Box;
      readonly database: Box;
      /** Of the service, at peak. */
      readonly use: number;
    };

/** How far a sheet has come in the guided start. Undefined if it has none, or has left it behind. */
export function guideStage(slug: string, calculation: Calculation): GuideStage | undefined {
  const { blueprint, loads } = calculation;
  const hops = blueprint.route(GUIDED.request)?.hops;
  if (slug !== GUIDED.system || hops === undefined || hops.length > MAX_STEPS) return undefined;
  if (
    blueprint.routes.some(
      (it) => it.openLine !== undefined || (it.hops !== hops && it.hops.length > 0),
    )
  )
    return undefined;
  const boxes = [...hops.map(({ to }) => to), ...blueprint.design.boxes];
  const service = boxes.find(({ kind }) => kind === "service");
  const database = boxes.find(({ kind }) => kind === "sql" || kind === "kv");
  if (service === undefined) return { name: "addService" };
  if (database === undefined) return { name: "addDatabase" };
  const use = usesOf(calculation, loads.peak).find(({ box }) => box === service)?.use.share ?? 0;
  const scene = { service, database, use };
  if (!hops.some(({ to }) => to === service)) return { name: "callService", ...scene };
  if (!hops.some((hop) => hop.from === service && stepOf(hop) === GUIDED.step))
    return { name: "readDatabase", ...scene };
  if (!isSized(service)) return { name: "size", ...scene };
  return { name: use > 1 ? "overloaded" : "fixed", ...scene };
}
