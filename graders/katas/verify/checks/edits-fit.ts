import { readMistakes } from "../../mistakes/read-mistakes.ts";
import type { FileCheck } from "../evidence.ts";

/** Every entry in MISTAKES.md applies to its base. A built-in kata is not run until this passes. */
export const editsFit: FileCheck = {
  id: "edits-fit",
  find(kata) {
    return readMistakes(kata).flatMap(({ name, place, source }) => {
      if (typeof source === "string") return [];
      const fix = `Fix the entry. If its correct answer changed: kata author mistake ${kata.slug} --rebase`;
      return { check: "edits-fit", ...place, message: `${name}: ${source.why}`, fix, about: name };
    });
  },
};
