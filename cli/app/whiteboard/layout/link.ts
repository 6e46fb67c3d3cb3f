/** An arrow between two boxes, by their names. */
export interface Link {
  readonly from: string;
  readonly to: string;
}

export function linkKey({ from, to }: Link): string {
  return `${from}\n${to}`;
}

export function isSameLink(a: Link, b: Link): boolean {
  return a.from === b.from && a.to === b.to;
}
