/**
 * Shortens the expected and actual values. Both are cut at the same positions, around their first
 * difference, so that two different values never look the same.
 */
export function aroundDifference(
  expected: string | undefined,
  actual: string | undefined,
  maxLength: number,
): { expected: string | undefined; actual: string | undefined } {
  if (expected === undefined || actual === undefined) return { expected, actual };
  if (expected.length <= maxLength && actual.length <= maxLength) return { expected, actual };
  let at = 0;
  while (at < expected.length && expected[at] === actual[at]) at += 1;
  const from = Math.max(0, at - Math.floor(maxLength / 3));
  const cut = (text: string): string => {
    const before = from === 0 ? "" : `(from character ${from + 1}) …`;
    const after = from + maxLength < text.length ? "…" : "";
    return `${before}${text.slice(from, from + maxLength)}${after}`;
  };
  return { expected: cut(expected), actual: cut(actual) };
}
