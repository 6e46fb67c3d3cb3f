/** The export has finished the build. */
export function finishBuild(): void {}
