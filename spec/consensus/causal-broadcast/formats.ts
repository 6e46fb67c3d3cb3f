import type { Formats } from "kata/harness";

export const formats: Formats = {
  reply: { ok: true },
  outputs: { deliver: { id: String } },
};
