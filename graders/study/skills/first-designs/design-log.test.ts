import { expect, test } from "vitest";
import { folderWith } from "../../../fixtures/folder-with.ts";
import { SILENT } from "../../../model/silent.ts";
import { readDesignLog } from "./design-log.ts";

test("a trial still counts after its rule and its lesson have been removed", () => {
  const trial = { id: "peak", skill: "bottlenecks", label: "Peak", score: 0, rule: "gone" };
  const line = {
    version: 1,
    kind: "judged",
    at: "2026-12-31T02:11:03.911Z",
    system: "uber",
    title: "Uber",
    trials: [{ ...trial, lesson: "gone" }],
  };
  const workspace = folderWith({ ".kata/first-designs.ndjson": `${JSON.stringify(line)}\n` });
  expect(readDesignLog(SILENT, workspace)).toEqual([expect.objectContaining({ trials: [trial] })]);
});
