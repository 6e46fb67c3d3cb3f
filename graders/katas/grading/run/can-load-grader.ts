/** Whether this version of Node can load the packages that a grade needs. */
export async function canLoadGrader(): Promise<boolean> {
  const loaded = await Promise.allSettled([import("@vitest/runner"), import("rolldown")]);
  return loaded.every(({ status }) => status === "fulfilled");
}
