/** The large catalog that the spec and the bench share. */
import type { Catalog } from "../../../katas/operations/disaster-recovery/stub.ts";

/** A chain of `length` backups, followed by as many logs. */
export function longChain(length: number, startMs = 0): Catalog {
  return {
    backups: Array.from({ length }, (_, i) => ({
      id: `b${i}`,
      atMs: startMs + i + 1,
      isCorrupt: false,
      ...(i > 0 && { parent: `b${i - 1}` }),
    })),
    logs: Array.from({ length }, (_, i) => ({
      id: `log${i}`,
      fromMs: startMs + length + i,
      toMs: startMs + length + i + 1,
    })),
  };
}

/** One full backup, and a log for each ms from 0 to `count`. */
export function manyLogs(count: number, backupAtMs: number): Catalog {
  return {
    backups: [{ id: "full", atMs: backupAtMs }],
    logs: Array.from({ length: count }, (_, i) => ({
      id: `log${i}`,
      fromMs: i,
      toMs: i + 1,
    })),
  };
}
