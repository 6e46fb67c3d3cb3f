import { basename } from "node:path";
import { readInput } from "../../content/files/read-input.ts";
import { MAX_BYTES } from "../../content/model/input-limits.ts";
import { KataError } from "../../content/model/kata-error.ts";

/**
 * The text of a definition, or of a wrong worksheet that belongs to one.
 * @throws KataError `definition-invalid`
 */
export function readDefinitionFile(file: string, slug: string = basename(file, ".json")): string {
  try {
    return readInput(file, MAX_BYTES.definition).toString();
  } catch (error) {
    const why = `${basename(file)} cannot be read: ${(error as Error).message}`;
    throw new KataError("definition-invalid", { slug, why }, error);
  }
}
