import { expect, test } from "vitest";
import { createContext } from "../../context.ts";
import { withPackHints } from "./pack-hints.ts";

function printed(text: string, given: boolean): string {
  let written = "";
  const stdout = { write: (it: string) => (written += it) };
  const packs = [{ namespace: "acme", dir: "/x", source: ".", indexFile: undefined, given }];
  withPackHints({ ...createContext(process), stdout, packs }).stdout.write(text);
  return written;
}

test("a command on a kata of a given pack names the pack", () => {
  const text = "Replay  kata grade acme/lock --replay x\nNext: kata grade lru-cache";
  expect(printed(text, true)).toBe(text.replace("kata grade", "kata --pack . grade"));
  expect(printed(text, false)).toBe(text);
});
