import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  outputs: { status: { node: String, status: oneOf("alive", "suspect", "faulty") } },
};
