/** The source of a spec with its claims blanked, so that a search for `rule:` or `}` finds only code. */
export function withoutClaims(spec: string): string {
  return spec.replace(/\bclaim:\s*(["'`])(?:\\.|(?!\1)[^\\])*\1/g, (claim) =>
    claim.replace(/./g, " "),
  );
}
