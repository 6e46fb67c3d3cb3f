/** The `state` of a link that has already warned of the answer behind it. */
export const INSISTING = { isInsisting: true } as const;

/** Whether such a link has led to this page. */
export function cameInsisting(): boolean {
  return (history.state as Partial<typeof INSISTING> | null)?.isInsisting === true;
}
