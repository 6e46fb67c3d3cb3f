/** Memoizes a pure function of a string. When the cache is full, the oldest entry is evicted. */
export function memoized<Result>(
  compute: (text: string) => Result,
  maxEntries = 10_000,
): (text: string) => Result {
  const known = new Map<string, Result>();
  return (text) => {
    const found = known.get(text);
    if (found !== undefined || known.has(text)) return found as Result;
    if (known.size === maxEntries) {
      const [oldest = ""] = known.keys();
      known.delete(oldest);
    }
    const result = compute(text);
    known.set(text, result);
    return result;
  };
}
