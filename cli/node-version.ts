/** The versions that vite, rolldown and vitest all support. Matches `engines` in package.json. */
export const SUPPORTED_NODE = "20.19+, 22.12+ or 24+";

export function isSupportedNode(version: string): boolean {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major >= 24 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19);
}
