import { readMistakes } from "../../mistakes/read-mistakes.ts";
import type { FileCheck } from "../evidence.ts";

/** Every entry of MISTAKES.md applies to its right answer; nothing runs before that. */
export const editsFit: FileCheck = {
  id: "edits-fit",
  find(kata) {
    return readMistakes(kata).flatMap(({ name, place, source }) => {
      if (typeof source === "string") return [];
      const fix = `Fix the entry. If its right answer changed: kata mistake ${kata.slug} --rebase`;
      return { check: "edits-fit", ...place, message: `${name}: ${source.why}`, fix, about: name };
    });
  },
};
