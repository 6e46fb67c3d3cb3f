import { join } from "node:path";
import { PACKAGE_ROOT } from "./package-root.ts";

/** A page of the manual. Messages give its whole path, since they are read far from this package. */
export function docsPage(name: string): string {
  return join(PACKAGE_ROOT, "docs", name);
}
