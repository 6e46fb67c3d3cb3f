import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../../graders/index.ts";

/** The page's drawing script, bundled with Mermaid by the build. */
export const DRAWING_SCRIPT: string = join(PACKAGE_ROOT, "dist/worksheets/drawing.js");
