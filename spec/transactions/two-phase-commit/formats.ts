import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  messages: {
    prepare: { tx: String },
    vote: { tx: String, yes: Boolean },
    decision: { tx: String, outcome: oneOf("commit", "abort") },
    ack: { tx: String },
    inquire: { tx: String },
  },
  reply: { outcome: oneOf("commit", "abort") },
  outputs: { decided: { tx: String, outcome: oneOf("commit", "abort") } },
};
