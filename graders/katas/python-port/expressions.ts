import type { ESTree } from "rolldown/utils";
import { pythonName } from "../../model/python-names.ts";
import { type Site, textOf } from "./site.ts";

/* The only expressions in a stub, as Python. */

/** A string or arithmetic reads the same in both languages. */
export function constant(node: ESTree.Span, site: Site): string {
  const text = textOf(node, site);
  if (/^"[^"]*"$/.test(text)) return text;
  if (/^[\d_.n *+-]+$/.test(text)) return text.replaceAll("n", "");
  throw new Error(`The constant ${site.place} needs a Python value. Add it under "defaults"`);
}

/** What an error's constructor passes on, unless that takes more than names and text. */
export function errorMessage(errorClass: string): string | undefined {
  return /super\((\w+|"[^"]*"|`(?:[^`${}]|\$\{\w+\})*`)\);/
    .exec(errorClass)?.[1]
    ?.replace(/^\w+$|(?<=\$\{)\w+/g, pythonName)
    .replace(/^`(.*)`$/, (_, text: string) => `f${JSON.stringify(text.replaceAll("${", "{"))}`);
}
