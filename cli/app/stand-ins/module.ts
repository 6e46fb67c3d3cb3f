import stringWidth from "string-width";
import wrapAnsi from "wrap-ansi";

const PACKAGES: Readonly<Record<string, unknown>> = {
  "string-width": stringWidth,
  "wrap-ansi": wrapAnsi,
};

/** For `node:module`: the report loads these on demand, to shorten its quotations. */
export function createRequire(): (name: string) => { default: unknown } {
  return (name) => ({ default: PACKAGES[name] });
}
