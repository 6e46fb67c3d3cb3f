import { catalogEntry, findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { indexFile } from "../../../graders/katas/catalog/paths.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { replaceFile } from "../../../graders/files/replace-file.ts";

/** Build step: writes the index that `kata list` reads. Fails the build when a manifest is invalid. */
const entries = findKatas(PACKAGE_ROOT).map((place) =>
  catalogEntry(loadKataAt(PACKAGE_ROOT, place)),
);
const file = indexFile(PACKAGE_ROOT);
replaceFile(file, `${JSON.stringify(entries)}\n`);
