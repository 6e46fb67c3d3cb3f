import { relative } from "node:path";
import { expect, test } from "vitest";
import { findKatas } from "./catalog.ts";
import { PACKAGE_ROOT, filesUnder, packFolders } from "./paths.ts";

test("every file in katas/, solutions/ and spec/ belongs to a kata or a chapter", () => {
  const katas = new Set(findKatas(PACKAGE_ROOT).map(({ chapter, slug }) => `${chapter}/${slug}`));
  const files = packFolders(PACKAGE_ROOT).flatMap((tree) => filesUnder(tree));
  expect(files.length).toBeGreaterThan(0);
  const strays = files
    .map((file) => relative(PACKAGE_ROOT, file))
    .filter((file) => {
      const [, chapter, slug, ...rest] = file.split("/");
      const belongsToKata = rest.length > 0 && katas.has(`${chapter}/${slug}`);
      return (
        !belongsToKata && !/^katas\/(RULES\.md|[^/]+\/README\.md|([^/]+\/)?cards\.yaml)$/.test(file)
      );
    });
  expect(strays).toEqual([]);
});
