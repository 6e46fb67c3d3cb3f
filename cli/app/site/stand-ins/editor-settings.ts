/** The file names kata's place on a machine, so the first `kata start` there writes it. */
export function refreshTsconfig(): void {}
