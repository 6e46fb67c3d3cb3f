import { writeFileSync } from "node:fs";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { ENGINE_HASH_FILE, hashEngineSources } from "../../../graders/katas/verify/engine.ts";

/* Build step: hashes the engine, so that a changed engine reuses no cached verification. */
writeFileSync(ENGINE_HASH_FILE, hashEngineSources(PACKAGE_ROOT));
