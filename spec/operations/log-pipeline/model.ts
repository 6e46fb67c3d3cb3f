/** An ideal agent, whose memory no crash can erase. It needs no checkpoint. */
import type { ShipperOptions } from "../../../katas/operations/log-pipeline/stub.ts";

export function idealAgent(): (options: ShipperOptions) => { poll(): void } {
  let shipped = new Map<number, number>();
  return ({ disk, send, batchBytes }) => ({
    poll: () => {
      shipped = new Map(
        disk.list().map(({ inode, size }) => {
          const bytes = shipped.get(inode) ?? 0;
          return [inode, bytes > size ? 0 : bytes];
        }),
      );
      for (const [inode, bytes] of shipped) {
        const lines = disk
          .read(inode, bytes, batchBytes)
          .match(new RegExp(`[^\n]*\n|[^\n]{${batchBytes}}`, "g"));
        if (lines === null) continue;
        if (!send(lines.map((line) => line.replace("\n", "")))) return;
        shipped.set(inode, bytes + lines.join("").length);
      }
    },
  });
}
