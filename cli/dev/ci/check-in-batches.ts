/** Small enough to end soon after the time is up, and large enough to make up for a process's start. */
const BATCH_SIZE = 8;

/**
 * Checks all required katas, then optional ones in their order while there is time.
 * @returns how many optional katas are left, or "failed"
 */
export function checkInBatches(
  { required, optional }: Readonly<Record<"required" | "optional", readonly string[]>>,
  passes: (slugs: readonly string[]) => boolean,
  hasTime: () => boolean,
): number | "failed" {
  if (!passes(required)) return "failed";
  const waiting = optional.filter((slug) => !required.includes(slug));
  while (waiting.length > 0 && hasTime())
    if (!passes(waiting.splice(0, BATCH_SIZE))) return "failed";
  return waiting.length;
}
