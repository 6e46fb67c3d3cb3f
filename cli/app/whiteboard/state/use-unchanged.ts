import { replaceEqualDeep } from "@tanstack/react-query";
import { useLayoutEffect, useRef } from "react";

/** Plain data, in which each part that equals the last render's is also the same object. */
export function useUnchanged<Value>(value: Value): Value {
  const last = useRef(value);
  const shared = replaceEqualDeep(last.current, value);
  useLayoutEffect(() => {
    last.current = shared;
  });
  return shared;
}
