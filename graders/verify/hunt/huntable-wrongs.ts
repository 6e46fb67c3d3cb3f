import { namedProperties, readMistakes, type Mistake } from "../../mistakes/read-mistakes.ts";
import type { Kata } from "../../model/kata.ts";

/** A wrong answer that a hunt can find. */
export interface HuntableWrong extends Mistake {
  /** The properties that must catch it. */
  readonly killers: readonly string[];
}

/** The wrong answers that give a wrong answer to some call; those that only cost too much are left out. */
export function huntableWrongs(kata: Kata): HuntableWrong[] {
  return readMistakes(kata)
    .map((mistake) => ({ ...mistake, killers: namedProperties(mistake) }))
    .filter(({ killers, source }) => killers.length > 0 && typeof source === "string");
}
