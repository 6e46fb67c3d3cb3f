import stringWidth from "string-width";

/** For `node:module`: the report loads string-width on demand, to shorten its quotations. */
export function createRequire(): () => { default: unknown } {
  return () => ({ default: stringWidth });
}
