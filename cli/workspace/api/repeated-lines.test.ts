import { expect, test } from "vitest";
import { packLines, unpackLines } from "./repeated-lines.ts";

test("a repeated line is written once, and the data comes back", () => {
  const data = { before: "a\nread links\nC:\\new\n", after: ["b\nread links\nC:\\new\n", 1] };
  const json = JSON.stringify(packLines(data));
  expect(json.match(/read links/g)).toHaveLength(1);
  expect(unpackLines(JSON.parse(json))).toEqual(data);
  expect(unpackLines(packLines(null))).toBeNull();
});
