import { integerFrom } from "../integer-from.ts";
import type { Usage } from "../usage.ts";
import { clientSetup } from "./client-setup.ts";

export const OPEN = {
  name: "open",
  positional: "[name]",
  summary: "learn, draw and solve in your browser",
  options: [
    { flags: "--no-browser", help: "only print the link, for SSH and containers" },
    {
      flags: "--port <n>",
      help: "the port on 127.0.0.1 (default: 5282, or the next free one)",
      parse: integerFrom("open", "--port", { min: 0, max: 65_535 }),
    },
    { flags: "--export <folder>", help: "write the app as a static site that needs no install" },
    { flags: "--json", help: "print the link, or what was exported, as JSON" },
  ],
  examples: [
    "kata open",
    "kata open lru-cache",
    "kata open twitter",
    "kata open caching",
    "kata open twitter.shared.md  shows a friend's design, and saves nothing",
    "kata open --export site",
  ],
} as const satisfies Usage;

export const MCP = {
  name: "mcp",
  positional: "[folder]",
  summary: "let your own AI assistant interview and tutor you",
  options: [],
  details: clientSetup,
  examples: ["kata mcp  in a terminal, prints what to paste into your assistant"],
} as const satisfies Usage;
