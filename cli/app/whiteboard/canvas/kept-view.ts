import type { Viewport } from "@xyflow/react";
import { createContext, type RefObject } from "react";

export interface KeptView {
  readonly view: Viewport;
  /** The canvas size, document and box count for which the viewport is valid. */
  readonly cacheKey: string;
}

/** Each stage has its own canvas. This hands the pan and zoom from one to the next. */
export const KeptViewContext = createContext<RefObject<KeptView | undefined>>({
  current: undefined,
});
