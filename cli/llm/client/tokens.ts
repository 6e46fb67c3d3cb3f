const BYTES_PER_TOKEN = 4;

export interface Tokens {
  /** Without the cached input. */
  readonly input: number;
  readonly cached: number;
  readonly output: number;
  readonly estimated: number;
}

/**
 * Counts a request's estimate before it is sent. The returned function replaces that with what was used.
 * @throws KataError `model-limit-reached`
 */
export type Reserve = (estimate: number) => (used: Partial<Tokens>) => void;

export function estimateTokens(content: readonly unknown[]): number {
  return Math.ceil(Buffer.byteLength(JSON.stringify(content)) / BYTES_PER_TOKEN);
}
