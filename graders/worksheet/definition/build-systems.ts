import { PACKAGE_ROOT } from "../../catalog/paths.ts";
import { replaceFile } from "../../catalog/replace-file.ts";
import { findSystems } from "./find-systems.ts";
import { loadSystem } from "./load-system.ts";
import { type CheckedSystem, checkedFile, hashSources } from "./open-system.ts";

/** Build step: checks the definitions, so that writing a worksheet need not. Fails on a bad one. */
for (const [slug, source] of findSystems(PACKAGE_ROOT)) {
  const checked: CheckedSystem = {
    sourceHash: hashSources(source),
    system: loadSystem(PACKAGE_ROOT, slug),
  };
  replaceFile(checkedFile(slug), `${JSON.stringify(checked)}\n`);
}
