import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  reply: { leader: oneOf(String, null) },
  outputs: { leader: { leader: String } },
};
