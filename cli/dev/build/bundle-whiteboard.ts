import { writeFileSync } from "node:fs";
import {
  fillPage,
  PAGE_CODE_HASH,
  PAGE_SCRIPT,
  PAGE_STYLE,
} from "../../terminal/commands/design/page/page-assets.ts";
import { GUIDE_SLOTS } from "../../ui/guide/guide-data.ts";
import { GUIDE_PAGE } from "../../workspace/rounds/design/friend/guide-page.ts";
import { bundlePage } from "./self-contained-page.ts";

/* Build step: bundles a worksheet's page and the interviewer's guide with the grader, so that users need not install React. */

const [whiteboard, guide] = await Promise.all([
  bundlePage("cli/app/single-file/main.tsx"),
  bundlePage("cli/app/single-file/guide-main.tsx", "cli/app/friend"),
]);
writeFileSync(PAGE_SCRIPT, whiteboard.script);
writeFileSync(PAGE_CODE_HASH, whiteboard.codeHash);
writeFileSync(PAGE_STYLE, whiteboard.style);
// The static site makes this file too, and cannot compute its policy.
writeFileSync(GUIDE_PAGE, fillPage(guide, GUIDE_SLOTS));
