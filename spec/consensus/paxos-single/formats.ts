import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  messages: {
    prepare: { ballot: Number },
    promise: { ballot: Number, accepted: oneOf(null, { ballot: Number, value: String }) },
    accept: { ballot: Number, value: String },
    accepted: { ballot: Number },
    nack: { ballot: Number, promised: Number },
  },
  reply: { decided: String },
  outputs: { decide: { value: String } },
};
