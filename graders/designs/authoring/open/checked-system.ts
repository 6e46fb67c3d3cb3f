import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { INTERVIEW_FILE } from "../../problem/find-systems.ts";
import {
  readAnswerFile,
  readDefinitionFile,
  readStatementFile,
} from "../../problem/read-definition-file.ts";
import type { System } from "../../problem/system.ts";

/** A definition that was validated at build time, with the hash of its source text. */
export interface CheckedSystem {
  readonly system: System;
  readonly sourceHash: string;
}

/** The definitions read so far. Calculations are cached by `System`, so each must stay one object. */
const bySlug = new Map<string, CheckedSystem>();

/** The system as the build validated it. Undefined if the build has not seen this text of the definition. */
export function readCheckedSystem(file: string): System | undefined {
  const slug = basename(file, ".json");
  const checked = bySlug.get(slug) ?? readCheckedFile(slug);
  if (checked === undefined || checked.sourceHash !== hashSources(file)) return undefined;
  bySlug.set(slug, checked);
  return checked.system;
}

export function readCheckedFile(slug: string): CheckedSystem | undefined {
  const file = checkedFile(slug);
  if (!existsSync(file)) return undefined;
  return JSON.parse(gunzipSync(readFileSync(file)).toString()) as CheckedSystem;
}

export function checkedFile(slug: string): string {
  return join(PACKAGE_ROOT, "dist/worksheets", `${slug}.json.gz`);
}

export function hashSources(file: string): string {
  return createHash("sha256")
    .update(readDefinitionFile(file))
    .update(readAnswerFile(file))
    .update(readStatementFile(file) ?? "")
    .update(readFileSync(INTERVIEW_FILE))
    .digest("hex");
}
