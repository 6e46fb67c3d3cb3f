import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { readPack } from "../../../graders/katas/index.ts";
import { siteBundles } from "../../app/server/site-bundles.ts";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

test("a site has a pack's katas and lessons, but no draft, no broken task, and none of the coach's notes", async () => {
  const place = await PackFolder.create("acme");
  for (const tree of ["katas", "solutions", "spec"]) {
    const [from, to] = [EXAMPLE, "basics/exam"].map((path) => join(place.pack, tree, path));
    cpSync(from as string, to as string, { recursive: true });
  }
  place.write("spec/basics/exam/exam.spec.ts", "");
  place.write("spec/basics/exam/exam.bench.ts", "");
  place.write("worksheets/systems/exam.json", "{}");
  place.change("katas/basics/exam/kata.json", { slug: "exam", status: "draft" });
  for (const path of ["katas/basics/exam-answers.md", "solutions/exam-answers.md"])
    place.write(path, "42");
  const packs = [readPack(place.pack, place.pack)];
  const bundles = await siteBundles({ root: PACKAGE_ROOT, packs, katas: [] });
  const paths = [...bundles.values()].flatMap(Object.keys).filter((it) => it.startsWith("/packs/"));
  expect(paths.filter((path) => /\bexam\b/.test(path))).toEqual([]);
  for (const path of ["katas/basics/README.md", `solutions/${EXAMPLE}/solution.ts`])
    expect(paths).toContain(`/packs/acme/${path}`);
});
