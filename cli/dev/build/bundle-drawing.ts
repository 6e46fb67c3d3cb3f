import { readFileSync, writeFileSync } from "node:fs";
import { build } from "rolldown";
import { DRAWING_SCRIPT } from "../../commands/design/page/drawing-script.ts";

/*
 * Build step: bundles the page's drawing code with the parts of Mermaid that it uses, so that users
 * need not install Mermaid. Every page embeds it, so the notices go into the script itself.
 */
const NOTICES = ["mermaid/LICENSE", "@mermaid-js/core/THIRD_PARTY_NOTICES"];

const { output } = await build({
  input: "templates/worksheets/page/drawing.js",
  write: false,
  output: { format: "iife", minify: true, codeSplitting: false },
});
const notices = NOTICES.map((file) => readFileSync(`node_modules/${file}`, "utf8")).join("\n");
const script = `/*! Includes Mermaid (https://mermaid.js.org).\n\n${notices}*/\n${output[0].code}`;
if (/<\/script|<!--/i.test(script)) throw new Error("the bundle cannot be inlined in a page");
writeFileSync(DRAWING_SCRIPT, script);
