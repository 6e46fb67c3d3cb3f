import type { Formats } from "kata/harness";

export const formats: Formats = {
  messages: { data: { seq: Number, text: String }, ack: { next: Number } },
  reply: { ok: true },
  outputs: { deliver: { text: String } },
};
