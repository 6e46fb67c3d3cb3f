import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../../../graders/files/index.ts";

/** What the build makes of cli/app/single-file. */
export const PAGE_SCRIPT: string = join(PACKAGE_ROOT, "dist/worksheets/whiteboard.js");
export const PAGE_STYLE: string = join(PACKAGE_ROOT, "dist/worksheets/whiteboard.css");
