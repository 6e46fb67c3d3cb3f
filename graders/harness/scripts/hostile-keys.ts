import { type Domain, type Fields, mapFields } from "./domain.ts";

/** Names that objects inherit, separators, and strings that change or sort differently as UTF-8. */
const HOSTILE_KEYS = ["constructor", "__proto__", "a:b", "a\u0000", "😀", "\uffff", "\ud800"];

/** The domain with hostile names as the edges of its string keys. */
export function withHostileKeys(domain: Domain): Domain {
  const { role, usual, fields } = domain;
  if (fields !== undefined)
    return { ...domain, fields: mapFields(fields, withHostileKeys) as Fields };
  return role === "key" && typeof usual[0] === "string"
    ? { ...domain, edges: HOSTILE_KEYS, isAnyString: true }
    : domain;
}
