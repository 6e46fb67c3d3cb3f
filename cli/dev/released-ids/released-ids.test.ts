import { expect, test } from "vitest";
import * as designs from "../../../graders/designs/index.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { removeParts, rewordSystem } from "../../../graders/fixtures/changed-system.ts";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { SAMPLE_DIAGNOSTICS } from "../../../graders/fixtures/sample-diagnostics.ts";
import { followUpId } from "../../../graders/study/drills/follow-ups/follow-up-cards.ts";
import { lessonNames, listEstimates, listFlaws, readCards } from "../../../graders/study/index.ts";
import { readIds, RELEASED_FILE, RETIRED_FILE } from "./id-files.ts";
import { type Engine, listIds } from "./list-ids.ts";

const RELEASED = readIds(RELEASED_FILE);
const RETIRED = readIds(RETIRED_FILE);
const SYSTEMS = designs.findSystems(PACKAGE_ROOT);

const TODAY: Engine = {
  ...designs,
  followUpId,
  lessonNames,
  listEstimates,
  listFlaws,
  readCards,
  SAMPLE_DIAGNOSTICS,
  stagesOf: (workspace, { slug }) =>
    designs.outlineOf(designs.readWalkThroughFile(designs.findSystem(workspace, slug)) ?? ""),
};

/** The released IDs that this workspace lacks, and that are not listed as retired. */
async function lostIn(workspace: string): Promise<string[]> {
  const kept = new Set([...(await listIds(TODAY, PACKAGE_ROOT, workspace)), ...RETIRED]);
  return RELEASED.filter((line) => !kept.has(line));
}

test("every released ID is still there, or is listed in retired.txt", async () => {
  expect(RELEASED).toContain("url-shortener flaw 25bb13");
  expect(RELEASED).toContain("finding gateway-reaches-store hint");
  expect(await lostIn(PACKAGE_ROOT)).toEqual([]);
});

test("a retired ID was released, and is not in use", async () => {
  const inUse = new Set(await listIds(TODAY, PACKAGE_ROOT, PACKAGE_ROOT));
  expect(RETIRED.filter((line) => inUse.has(line) || !RELEASED.includes(line))).toEqual([]);
});

test("no ID depends on a heading, a sentence or the order of a list", async () => {
  const workspace = folderWith({});
  for (const slug of SYSTEMS.keys()) rewordSystem(workspace, slug);
  expect(await lostIn(workspace)).toEqual([]);
});

test("a stage, a fix, a flaw and a follow-up that disappear are noticed", async () => {
  const workspace = folderWith({});
  removeParts(workspace, "url-shortener", {
    sections: ["the-sale-is-over", "check-that-the-key-is-free-before-saving", "unconfirmed-click"],
    followUp: "concurrent-keys",
  });
  expect(await lostIn(workspace)).toEqual(
    expect.arrayContaining([
      "url-shortener stage the-sale-is-over",
      "url-shortener fix the-menu-that-sells-cars/check-that-the-key-is-free-before-saving",
      "url-shortener follow-up concurrent-keys",
      "url-shortener flaw 25bb13",
    ]),
  );
});
