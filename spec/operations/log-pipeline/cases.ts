/** Worked cases of `log-pipeline`, for inputs that are too large or too rare to draw. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/operations/log-pipeline/stub.ts";

export function diskCases({ LogShipper }: Pick<typeof Stub, "LogShipper">): WorkedCases {
  return {
    "the only file, with inode 5e9, has 70,000 lines that fit one batch; it is deleted, and its inode reused":
      () => {
        const text = "a\n".repeat(70_000);
        const file = { name: "app.log", inode: 5e9, size: text.length };
        let saved: string | undefined;
        const pollAfterRestart = (files: Stub.LogFile[]): number[] => {
          const sizes: number[] = [];
          new LogShipper({
            batchBytes: text.length,
            disk: {
              list: () => [...files],
              read: (_inode, offset, length) => text.slice(offset, offset + length),
            },
            checkpoint: {
              load: () => saved,
              save: (next) => {
                saved = next;
              },
            },
            send: (lines) => sizes.push(lines.length) > 0,
          }).poll();
          return sizes;
        };
        equal(pollAfterRestart([file]), [70_000], "the batch sizes of the first poll");
        equal(pollAfterRestart([file]), [], "the batch sizes after a restart");
        pollAfterRestart([]);
        equal(
          pollAfterRestart([file]),
          [70_000],
          "the batch sizes of the new file, after a poll without files",
        );
      },
  };
}
