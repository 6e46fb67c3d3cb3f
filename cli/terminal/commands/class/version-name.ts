/** Names the version of kata that a class has recorded. Versions up to 0.8.0 recorded none. */
export function versionName(version: string | undefined): string {
  return `kata ${version ?? "0.8.0 or earlier"}`;
}
