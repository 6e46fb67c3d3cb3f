import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  reply: oneOf({ ok: true }, { error: "unavailable" }),
};
