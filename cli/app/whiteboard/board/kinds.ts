import { type BoxKind, CAPACITIES } from "../../../../graders/worksheet/definition/capacities.ts";

interface KindLook {
  /** In the palette, and as the name of a new box. */
  readonly name: string;
  /** How far from the client it usually is. That places a box which has no arrow yet. */
  readonly tier: number;
  /** A class for its color. */
  readonly family: "outside" | "edge" | "logic" | "memory" | "store" | "broker";
}

export const KINDS: Readonly<Record<BoxKind, KindLook>> = {
  client: { name: "Client", tier: 0, family: "outside" },
  cdn: { name: "CDN", tier: 1, family: "edge" },
  balancer: { name: "Load balancer", tier: 1, family: "edge" },
  gateway: { name: "Gateway", tier: 2, family: "edge" },
  service: { name: "Service", tier: 3, family: "logic" },
  worker: { name: "Worker", tier: 5, family: "logic" },
  gpu: { name: "GPU pool", tier: 5, family: "logic" },
  cache: { name: "Cache", tier: 4, family: "memory" },
  sql: { name: "SQL database", tier: 4, family: "store" },
  kv: { name: "Key-value store", tier: 4, family: "store" },
  search: { name: "Search index", tier: 4, family: "store" },
  object: { name: "Object store", tier: 4, family: "store" },
  queue: { name: "Queue", tier: 4, family: "broker" },
  bus: { name: "Pub/sub bus", tier: 4, family: "broker" },
  external: { name: "Provider", tier: 4, family: "outside" },
};

/** The columns of the table that mean something for a kind. */
export function countsOf(kind: BoxKind): readonly ("machines" | "shards" | "copies")[] {
  const { role, dollarsPerMonth } = CAPACITIES[kind];
  if (dollarsPerMonth === undefined) return [];
  if (role === "store") return ["shards", "copies"];
  return role === "broker" ? ["machines", "copies"] : ["machines"];
}
