import { catalogEntry, findKatas, loadKataAt } from "./catalog.ts";
import { PACKAGE_ROOT, indexFile } from "./paths.ts";
import { replaceFile } from "./replace-file.ts";

/** Build step: writes the index that `kata list` reads. Fails the build when a manifest is bad. */
const entries = findKatas(PACKAGE_ROOT).map((place) =>
  catalogEntry(loadKataAt(PACKAGE_ROOT, place)),
);
const file = indexFile(PACKAGE_ROOT);
replaceFile(file, `${JSON.stringify(entries)}\n`);
