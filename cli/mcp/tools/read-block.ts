import { z } from "zod";
import { refusal } from "../../../graders/rounds/index.ts";
import { defineTool } from "../tool.ts";

export const READ_BLOCK = defineTool({
  name: "read_block",
  title: "Read a part of a long result",
  description: "Returns one block of the last long result. Call it only if that was cut off.",
  input: z.strictObject({ block: z.int().min(1).max(1000).describe("The first is 1") }),
  isReadOnly: true,
  run({ lastBlocks }, { block }) {
    const text = lastBlocks[block - 1];
    if (text !== undefined) return Promise.resolve(text);
    throw refusal(
      `there is no block ${block}`,
      lastBlocks.length === 0
        ? "Repeat the call whose result was cut off."
        : `Ask for a block from 1 to ${lastBlocks.length}.`,
    );
  },
});
