import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { findSystem } from "./open-system.ts";
import { readSystem } from "./read-system.ts";

function withSections(sections: unknown) {
  const folder = mkdtempSync(join(tmpdir(), "kata-system-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const twitter = JSON.parse(readFileSync(findSystem(PACKAGE_ROOT, "twitter"), "utf8")) as object;
  const file = join(folder, "twitter.json");
  writeFileSync(file, JSON.stringify({ ...twitter, sections }));
  return readSystem(file);
}

test("a definition without follow-ups has four in every section, at any level", () => {
  const counts = withSections(undefined).sections.map(
    ({ followUps }) => followUps.filter(({ level, when }) => level === "mid" && !when).length,
  );
  expect(counts).toEqual(Array(8).fill(4));
});

test("shared follow-ups come after a definition's own, without duplicates", () => {
  const [first, ...rest] = withSections([]).sections[0]!.followUps.map(({ ask }) => ask);
  const followUps = ["Mine?", first].map((ask) => ({ ask, listenFor: ["x"], level: "mid" }));
  const [section] = withSections([{ id: "requirements", followUps }]).sections;
  expect(section?.followUps.map(({ ask }) => ask)).toEqual(["Mine?", first, ...rest]);
});

test("follow-ups that are not a list are reported", () => {
  expect(() => withSections([{ id: "api", followUps: "Why?" }])).toThrow(/followUps/);
});
