/** Bytes per element, or a dash if they were not measured. Noise can take a measurement below zero. */
export function bytesText(bytes: number | undefined): string {
  return bytes === undefined ? "-" : Math.max(0, bytes).toFixed(1);
}
