/** A page has no say in how its engine optimizes. */
export function optimizeLess(): void {}

export function optimizePythonLater(): void {}
