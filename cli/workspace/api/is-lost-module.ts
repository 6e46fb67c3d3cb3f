/** Whether an `import()` failed to download its module. Browsers have no code for that, and each has its own words. */
export function isLostModule(error: unknown): boolean {
  return error instanceof TypeError && /imported module|module script/.test(error.message);
}
