import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { nameOf, namespaceOf } from "../../model/slug.ts";
import { suggest } from "../../model/suggest.ts";
import { KataError } from "../../model/kata-error.ts";
import { INTERVIEW_FILE, systemsInUse } from "../definition/find-systems.ts";
import { readAnswerFile, readDefinitionFile } from "../definition/read-definition-file.ts";
import type { System } from "../definition/system.ts";

/** A definition that was validated at build time, with the hash of its source text. */
export interface CheckedSystem {
  readonly sourceHash: string;
  readonly system: System;
}

/**
 * Opens a definition. One that was validated at build time is returned directly, because loading
 * the schema library takes longer than rendering a worksheet. Any other is validated now.
 * @throws KataError `unknown-system`, `definition-invalid`.
 */
export async function openSystem(workspace: string, slug: string): Promise<System> {
  const file = findSystem(workspace, slug);
  const checked = checkedFile(nameOf(slug));
  if (existsSync(checked)) {
    const { sourceHash, system } = JSON.parse(
      gunzipSync(readFileSync(checked)).toString(),
    ) as CheckedSystem;
    if (sourceHash === hashSources(file)) return system;
  }
  const { readSystem } = await import("./read-system.ts");
  return readSystem(file);
}

/**
 * The path of a definition. A pack's can also be named with its namespace: `acme/pastebin`.
 * @throws KataError `unknown-system`, suggesting a similar slug if any.
 */
export function findSystem(workspace: string, slug: string): string {
  const systems = systemsInUse(workspace);
  const namespace = namespaceOf(slug);
  const source = systems.get(nameOf(slug));
  if (source !== undefined && (namespace === undefined || namespace === source.pack))
    return source.file;
  const nearest = suggest(nameOf(slug), systems.keys());
  const suggestion = nearest === undefined ? "" : ` Did you mean ${nearest}?`;
  throw new KataError("unknown-system", { slug, suggestion });
}

export function checkedFile(slug: string): string {
  return join(PACKAGE_ROOT, "dist/worksheets", `${slug}.json.gz`);
}

export function hashSources(file: string): string {
  return createHash("sha256")
    .update(readDefinitionFile(file))
    .update(readAnswerFile(file))
    .update(readFileSync(INTERVIEW_FILE))
    .digest("hex");
}
