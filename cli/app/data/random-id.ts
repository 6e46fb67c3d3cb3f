/** Eight hex digits. `crypto.randomUUID` is missing on a plain http address. */
export function randomId(): string {
  const [value = 0] = crypto.getRandomValues(new Uint32Array(1));
  return value.toString(16).padStart(8, "0");
}
