import { MOUNTS } from "../../../../workspace/api/site-contents.ts";

/** The engine asks only where its own code is, to find the package around it. */
export function fileURLToPath(): string {
  return `${MOUNTS.package}/engine.js`;
}
