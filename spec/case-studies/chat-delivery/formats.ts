import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  reply: { ok: true },
  outputs: {
    show: { id: String },
    tick: { id: String, status: oneOf("sent", "delivered", "read") },
  },
};
