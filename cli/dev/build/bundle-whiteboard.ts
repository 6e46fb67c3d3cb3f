import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { build } from "rolldown";
import { PAGE_SCRIPT, PAGE_STYLE } from "../../commands/design/page/page-assets.ts";
import { licenseNotices, packageFolder } from "./bundled-packages.ts";

/*
 * Build step: bundles a worksheet's page with the grader, so that users need not install React.
 * Every page embeds the script, so the notices go into the script itself.
 */
const SOURCE = "cli/whiteboard";

/** What a browser lacks, by how the import ends. */
const STAND_INS = {
  "node:crypto": "crypto.ts",
  "node:module": "module.ts",
  "/frozen-systems.ts": "frozen-systems.ts",
};

const { output } = await build({
  input: `${SOURCE}/main.tsx`,
  platform: "browser",
  write: false,
  // React 19 has what this package adds to older versions.
  resolve: { alias: { "react-compiler-runtime": "react/compiler-runtime" } },
  tsconfig: `${SOURCE}/tsconfig.json`,
  transform: { define: { "process.env.NODE_ENV": '"production"' } },
  treeshake: { moduleSideEffects: (id) => (packageFolder(id) === undefined ? false : undefined) },
  // "use client" means nothing here.
  checks: { moduleLevelDirective: false },
  plugins: [
    {
      name: "stand-ins",
      resolveId(id) {
        const file = Object.entries(STAND_INS).find(([ending]) => id.endsWith(ending))?.[1];
        if (file !== undefined) return resolve(SOURCE, "stand-ins", file);
        return id.startsWith("node:") ? { id, external: true, moduleSideEffects: false } : null;
      },
    },
  ],
  output: { minify: true, codeSplitting: false, comments: false },
});
const [{ code, imports }] = output;
if (imports.length > 0) throw new Error(`the page would need ${imports.join(", ")}`);

const notices = licenseNotices(output).join("\n\n").replaceAll("*/", "* /");
// In a script element, these two change how the HTML is parsed. They occur only in literals.
const inlined = code.replace(/<(?=!--|\/script)/gi, String.raw`\x3c`);
writeFileSync(
  PAGE_SCRIPT,
  withUnixLines(`/*! Includes these packages.\n\n${notices}\n*/\n${inlined}`),
);

const styles = [
  "node_modules/@xyflow/react/dist/base.css",
  ...readdirSync(`${SOURCE}/styles`)
    .toSorted()
    .map((file) => `${SOURCE}/styles/${file}`),
];
writeFileSync(
  PAGE_STYLE,
  withUnixLines(styles.map((file) => readFileSync(file, "utf8")).join("\n")),
);

/** A browser does the same before it compares the hashes of the page's policy. */
function withUnixLines(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}
