import { createContext } from "react";
import type { Link } from "../layout/link.ts";

export interface Parts {
  /** By name. */
  readonly boxes: readonly string[];
  readonly arrows: readonly Link[];
}

/** The boxes and arrows that the canvas marks as new in every stage, such as those that a model has just drawn. */
export const NewParts = createContext<Parts>({ boxes: [], arrows: [] });
