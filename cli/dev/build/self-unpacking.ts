import { gzipSync } from "node:zlib";

/** Returns a script that unpacks and runs `script`. It is about half as large, and people send these pages by mail. */
export function selfUnpacking(script: string): string {
  return `const packed = atob("${gzipSync(script, { level: 9 }).toString("base64")}");
const bytes = new Uint8Array(packed.length).map((_, at) => packed.charCodeAt(at));
const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
const textContent = await new Response(unpacked).text();
const element = Object.assign(document.createElement("script"), { type: "module", textContent });
document.querySelector("script[type=module]").replaceWith(element);`;
}
