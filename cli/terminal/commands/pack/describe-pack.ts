import { type Pack, plural } from "../../../../graders/model/index.ts";

/** A pack in one line: `acme 1.2.0: 3 katas, MIT, by Ada Lovelace`. */
export function describePack({ namespace, version, license, author }: Pack, katas: number): string {
  const name = version === undefined ? namespace : `${namespace} ${version}`;
  const count = `${katas} ${plural(katas, "kata")}`;
  return `${name}: ${count}, ${license}, by ${author}`;
}
