import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  reply: oneOf(
    { ok: true },
    { value: oneOf(String, null) },
    { last: { epoch: Number, index: Number } },
    { error: oneOf("not-leader", "stale-epoch") },
  ),
  outputs: {
    append: { epoch: Number, index: Number, key: String, value: String },
    truncate: { keep: Number },
  },
};
