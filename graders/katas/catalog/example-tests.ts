import { readFileSync } from "node:fs";
import type { KataPaths } from "../../model/kata.ts";

/** The example tests of a kata, importing another module in place of the stub. */
export function exampleTestsFor({ examples }: KataPaths, module: string): string {
  return readFileSync(examples, "utf8").replaceAll(/(["'])\.\/stub(?:\.[jt]s)?\1/g, () =>
    JSON.stringify(module),
  );
}
