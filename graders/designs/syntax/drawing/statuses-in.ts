/** The HTTP status codes that a reply's label names. */
export function statusesIn(label: string): number[] {
  return [...label.matchAll(/\b[2-5]\d\d\b/g)].map(([status]) => Number(status));
}
