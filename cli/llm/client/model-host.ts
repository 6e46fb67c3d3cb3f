import type { Host } from "../../mcp/tool.ts";
import type { Ask } from "./ask.ts";

/** All that a feature with a model can reach. It has no key and no address. */
export interface ModelHost extends Host {
  readonly ask: Ask;
}
