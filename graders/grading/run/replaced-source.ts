import type { Plugin } from "vite";
import { canonicalPath, withSlashes } from "../../content/files/canonical-path.ts";

/** Serves replacement text for a file, including every variant of it (`file?…`). */
export function replacedSource(replaced: ReadonlyMap<string, string>): Plugin {
  const texts = new Map(
    [...replaced].map(([file, text]) => [withSlashes(canonicalPath(file)), text]),
  );
  return {
    name: "kata:replaced-source",
    enforce: "pre",
    load(id) {
      const [file = ""] = id.split("?");
      return texts.get(file) ?? null;
    },
  };
}
