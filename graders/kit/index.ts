/**
 * `kata/kit`: time, randomness and hashing that a test can control. Pure and deterministic; it
 * never reads the real clock. It lives in graders/ because the grader supplies it.
 */
export type { Clock, Hash32, Random, Scheduler } from "./ports.ts";
export type { Blob, Blobs, Bus, Cache, Change, Db, Infra, Queue, Range, Socket } from "./infra.ts";
export type { Log, LogBatch, LogRecord } from "./log.ts";
export type { Provider, Transfer, TransferRequest } from "./provider.ts";
export { hash32 } from "./hash32.ts";
export { Heap } from "./heap.ts";
export { sha1 } from "./sha1.ts";
export { sha256 } from "./sha256.ts";
export { SeededRandom } from "./seeded-random.ts";
export { VirtualClock } from "./virtual-clock.ts";
export { VirtualScheduler } from "./virtual-scheduler.ts";
export type {
  CreateNode,
  FreeFormat,
  Json,
  NodeContext,
  NodeHandlers,
  NodeId,
  NodeStorage,
} from "./sim/node.ts";
