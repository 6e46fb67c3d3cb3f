import { oneOf, type Formats } from "kata/harness";

export const formats: Formats = {
  reply: oneOf({ ok: Boolean }, { id: String, body: String, receipt: String }, { empty: true }),
};
