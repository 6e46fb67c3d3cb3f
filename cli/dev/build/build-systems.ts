import { gzipSync } from "node:zlib";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { replaceFile } from "../../../graders/files/replace-file.ts";
import { findSystems } from "../../../graders/designs/definition/find-systems.ts";
import { loadSystem } from "../../../graders/designs/load/load-system.ts";
import {
  type CheckedSystem,
  checkedFile,
  hashSources,
} from "../../../graders/designs/load/open-system.ts";

/** Build step: validates the worksheet definitions, so that rendering does not have to. */
for (const [slug, source] of findSystems(PACKAGE_ROOT)) {
  const checked: CheckedSystem = {
    sourceHash: hashSources(source),
    system: loadSystem(PACKAGE_ROOT, slug),
  };
  replaceFile(checkedFile(slug), gzipSync(JSON.stringify(checked)));
}
