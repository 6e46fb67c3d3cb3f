import type { Plugin } from "vite";
import { canonicalPath, withSlashes } from "../catalog/canonical-path.ts";

/** Serves a file, and every version of it (`file?…`), with another text than is on the disk. */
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
