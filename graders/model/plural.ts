/** The word that goes with a count: `${count} ${plural(count, "kata")}`. */
export function plural(count: number, one: string, other = `${one}s`): string {
  return count === 1 ? one : other;
}
