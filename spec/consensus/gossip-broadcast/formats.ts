import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  reply: oneOf({ ok: true }, { values: [Number] }),
  outputs: { deliver: { value: Number } },
};
