/** The cluster under test: its options and key placement. */
import type { ClientOp, Scenario } from "kata/harness";
import type * as Stub from "../../../katas/replication/quorum-store/stub.ts";

/** When the convergence scenarios have nothing left to repair. */
export const IDLE_MS = 5_500;
export const TIMEOUT_MS = 400;
export const RETRY_MS = 100;
export const REPLICAS = 3;

export interface Quorum {
  readonly r: number;
  readonly w: number;
}
export type StoreScenario = Scenario<Stub.Request, Quorum>;

const KEYS = ["x", "y", "z"];

/** `x` lives on n0, n1 and n2. The replicas of `y` start at n1, and those of `z` at n2. */
export function replicasOf(key: string, nodes: number): number[] {
  return preferenceOf(key, nodes).slice(0, REPLICAS);
}

function preferenceOf(key: string, nodes: number): number[] {
  const first = Math.max(0, KEYS.indexOf(key));
  return Array.from({ length: nodes }, (_, i) => (first + i) % nodes);
}

export function optionsOf({
  nodes,
  setup,
}: {
  readonly nodes: number;
  readonly setup?: Quorum | undefined;
}): Stub.QuorumOptions {
  const { r, w } = setup ?? { r: 2, w: 2 };
  const preference = (key: string): string[] => preferenceOf(key, nodes).map((i) => `n${i}`);
  return { n: REPLICAS, r, w, preference, timeoutMs: TIMEOUT_MS, retryMs: RETRY_MS };
}

/** Outside the outages, `local` is only asked at the end, to see what each replica holds. */
export function isLast({ input }: ClientOp): boolean {
  return (input as Stub.Request).op === "local";
}
