import { relative } from "node:path";
import { expect, test } from "vitest";
import { findKatas } from "./catalog.ts";
import { familyFiles } from "./families.ts";
import { kataPaths, kataTrees } from "./paths.ts";
import { filesUnder } from "../../files/files-under.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";

test("every file in katas/, solutions/ and spec/ belongs to a kata, its family, a chapter or a technology", () => {
  const places = findKatas(PACKAGE_ROOT);
  const shared = new Set(
    places.flatMap(({ chapter, slug }) => familyFiles(kataPaths(PACKAGE_ROOT, chapter, slug))),
  );
  const katas = new Set(places.map(({ chapter, slug }) => `${chapter}/${slug}`));
  const files = kataTrees(PACKAGE_ROOT).flatMap((tree) => filesUnder(tree));
  expect(files.length).toBeGreaterThan(0);
  const strays = files
    .filter((file) => !shared.has(file))
    .map((file) => relative(PACKAGE_ROOT, file))
    .filter((file) => {
      const [, chapter, slug, ...rest] = file.split("/");
      const belongsToKata = rest.length > 0 && katas.has(`${chapter}/${slug}`);
      return (
        !belongsToKata &&
        !/^katas\/(RULES\.md|technologies\/[^/]+\.md|[^/]+\/README\.md|([^/]+\/)?cards\.yaml)$/.test(
          file,
        )
      );
    });
  expect(strays).toEqual([]);
});
