import { type RefObject, useLayoutEffect, useState } from "react";
import type { Size } from "../layout/area.ts";

/** Fallback size for a hidden element, which measures zero. */
const ASSUMED: Size = { width: 800, height: 500 };

/** An element's size. Undefined during the first render, which is never painted. */
export function useSize(ref: RefObject<HTMLElement | null>): Size | undefined {
  const [size, setSize] = useState<Size>();
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = (): void => {
      const { clientWidth: width, clientHeight: height } = element;
      setSize((old) => (width * height === 0 ? (old ?? ASSUMED) : { width, height }));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  return size;
}
