import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import type { InputOptions } from "rolldown";
import { packageFolder } from "./bundled-packages.ts";

const SOURCE = "cli/app";
const BASE_STYLE = join("cli/ui/page/base.css");

/** What a browser lacks, by how the import ends. */
const STAND_INS = {
  "node:crypto": "crypto.ts",
  "node:module": "module.ts",
  "/frozen-systems.ts": "frozen-systems.ts",
};

/** How the app and the single-file whiteboard are bundled. */
export const FOR_BROWSERS: InputOptions = {
  platform: "browser",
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
};

export const BOARD_LIBRARY_STYLE = "node_modules/@xyflow/react/dist/base.css";

/** The base style, then the given style sheets and those in the given folders, as one text. */
export function joinStyles(...paths: readonly string[]): string {
  const files = paths.flatMap((path) => (path.endsWith(".css") ? path : stylesIn(path)));
  return [...new Set([BASE_STYLE, ...files])].map((file) => readFileSync(file, "utf8")).join("\n");
}

function stylesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".css"))
    .toSorted()
    .map((file) => join(folder, file));
}
