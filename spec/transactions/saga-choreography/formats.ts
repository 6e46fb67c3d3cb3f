import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  reply: { ok: Boolean },
  outputs: {
    did: { saga: String },
    undid: { saga: String },
    ended: { saga: String, outcome: oneOf("completed", "cancelled") },
  },
};
