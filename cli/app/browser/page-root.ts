import { createRoot, type Root } from "react-dom/client";
import { leaveKeysToInputMethod } from "./input-method.ts";
import { ignoreStrayDrops } from "./stray-drops.ts";
import { allowTranslation } from "./translation.ts";

/** Where an entry point renders, prepared for what a browser does to a page by itself. */
export function createPageRoot(): Root {
  leaveKeysToInputMethod();
  ignoreStrayDrops();
  allowTranslation();
  return createRoot(document.getElementById("root") ?? document.body);
}
