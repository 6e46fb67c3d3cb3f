/** Enough for a worksheet, its repairs and the reference answer. */
const MAX_SECTIONS = 16;

/** Memoizes a pure function of a string. When the cache is full, the oldest entry is evicted. */
export function memoized<Result>(
  compute: (text: string) => Result,
  maxEntries = 10_000,
): (text: string) => Result {
  const known = new Map<string, Result>();
  // One iterator for all evictions, since a new one would pass over every deleted entry again.
  const oldestFirst = known.keys();
  return (text) => {
    const found = known.get(text);
    if (found !== undefined || known.has(text)) return found as Result;
    const result = compute(text);
    known.set(text, result);
    if (known.size > maxEntries) known.delete(oldestFirst.next().value ?? "");
    return result;
  };
}

/** Memoizes a pure function of an immutable object, for as long as that object lives. */
export function weaklyMemoized<Key extends object, Result>(
  compute: (key: Key) => Result,
): (key: Key) => Result {
  const known = new WeakMap<Key, Result>();
  return (key) => {
    const found = known.get(key);
    if (found !== undefined || known.has(key)) return found as Result;
    const result = compute(key);
    known.set(key, result);
    return result;
  };
}

/** Memoizes a function that returns the same for all values with one key. It evicts nothing, so it suits a single task. */
export function memoizedBy<Value, Result>(
  keyOf: (value: Value) => string,
  compute: (value: Value) => Result,
): (value: Value) => Result {
  const known = new Map<string, Result>();
  return (value) => {
    const key = keyOf(value);
    if (!known.has(key)) known.set(key, compute(value));
    return known.get(key) as Result;
  };
}

/** Memoizes a parser of a worksheet's section, whose result has line numbers and so depends on the section's first line. */
export function memoizedSection<Result>(
  parse: (text: string, firstLine: number) => Result,
): (text: string, firstLine: number) => Result {
  const remembered = memoized((key) => {
    const at = key.indexOf("\n");
    return parse(key.slice(at + 1), Number(key.slice(0, at)));
  }, MAX_SECTIONS);
  return (text, firstLine) => remembered(`${firstLine}\n${text}`);
}
