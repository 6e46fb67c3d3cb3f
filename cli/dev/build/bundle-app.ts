import { copyFileSync, writeFileSync } from "node:fs";
import { build } from "rolldown";
import { FOR_BROWSERS, joinStyles, APP_STYLES } from "./browser-bundle.ts";
import { bundleTypesWorker } from "./bundle-types-worker.ts";
import { writeNotices } from "./bundled-packages.ts";
import { compressLargeFiles } from "./compress-large-files.ts";
import { BROWSER_CHECK } from "./browser-check.ts";

/* Build step: bundles the app and the page of the static site, which share their chunks, and the style of the reports that the CLI writes. */
const OUT = "dist/app";

const { output } = await build({
  ...FOR_BROWSERS,
  input: ["cli/app/main.tsx", "cli/app/site/page/site.tsx"],
  output: { dir: OUT, minify: true, comments: false },
});
const missing = output
  .flatMap((file) => (file.type === "chunk" ? file.imports : []))
  .filter((id) => id.startsWith("node:"));
if (missing.length > 0) throw new Error(`the app would need ${missing.join(", ")}`);

const worker = await bundleTypesWorker(OUT);
writeNotices(OUT, [...output, ...worker.output]);
writeFileSync(`${OUT}/app.css`, joinStyles(...APP_STYLES));
writeFileSync(`${OUT}/reports.css`, joinStyles("cli/ui"));
writeFileSync(`${OUT}/check-browser.js`, BROWSER_CHECK);
for (const file of ["index.html", "icon.svg"]) copyFileSync(`cli/app/${file}`, `${OUT}/${file}`);
compressLargeFiles(OUT);
