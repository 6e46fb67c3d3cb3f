import { createHash } from "node:crypto";

/**
 * What a follow-up is known by within its system: its ID, or else a hash of its question. An author
 * who writes that hash as the ID can reword the question.
 */
export function followUpKey({
  id,
  ask,
}: {
  readonly id?: string | undefined;
  readonly ask: string;
}): string {
  if (id !== undefined) return id;
  const hash = createHash("sha256").update(`0 ${ask}`).digest("hex");
  return Number.parseInt(hash.slice(0, 8), 16).toString(16);
}
