/**
 * An integer in [0, 2^32) that depends on all four arguments and nothing else. Randomness in a
 * simulation is keyed by what it decides (which message on which link) rather than drawn from a
 * stream, so removing one fault leaves the fate of every other message unchanged. Not
 * cryptographic. Source: the MurmurHash3 finalizer (Appleby, 2011), chained.
 */
export function mix(seed: number, purpose: number, a: number, b = 0): number {
  let hash = finalize((seed ^ Math.imul(purpose + 1, 0x9e3779b1)) | 0);
  hash = finalize((hash ^ Math.imul(a + 1, 0x85ebca77)) | 0);
  hash = finalize((hash ^ Math.imul(b + 1, 0xc2b2ae3d)) | 0);
  return hash >>> 0;
}

function finalize(value: number): number {
  let hash = value;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
