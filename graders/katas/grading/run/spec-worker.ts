import { importWithCodeCache } from "./code-cache.ts";

/* Entry point of the spec process. */
await importWithCodeCache(new URL("spec-main.js", import.meta.url).href);
