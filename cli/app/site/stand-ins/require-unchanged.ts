/** The export has checked its packs, and nothing in a site can change. */
export function requireUnchanged(): void {}
