const MAX_ENTRIES = 10_000;

/** Remembers a pure function of a short text. One grade reads the same few names and figures many times. */
export function memoized<Result>(compute: (text: string) => Result): (text: string) => Result {
  const known = new Map<string, Result>();
  return (text) => {
    const found = known.get(text);
    if (found !== undefined || known.has(text)) return found as Result;
    if (known.size === MAX_ENTRIES) known.clear();
    const result = compute(text);
    known.set(text, result);
    return result;
  };
}
