import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  outputs: { decided: { outcome: oneOf("commit", "abort") } },
};
