import { catalogEntry, findKatas, loadKataAt } from "../../../graders/content/catalog/catalog.ts";
import { PACKAGE_ROOT, indexFile } from "../../../graders/content/catalog/paths.ts";
import { replaceFile } from "../../../graders/content/files/replace-file.ts";

/** Build step: writes the index that `kata list` reads. Fails the build when a manifest is invalid. */
const entries = findKatas(PACKAGE_ROOT).map((place) =>
  catalogEntry(loadKataAt(PACKAGE_ROOT, place)),
);
const file = indexFile(PACKAGE_ROOT);
replaceFile(file, `${JSON.stringify(entries)}\n`);
