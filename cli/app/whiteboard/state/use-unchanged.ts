import { replaceEqualDeep } from "@tanstack/react-query";
import { useLayoutEffect, useRef } from "react";

/** Structural sharing: reuses the previous render's objects for all parts of `value` that are deeply equal. */
export function useUnchanged<Value>(value: Value): Value {
  const last = useRef(value);
  const shared = replaceEqualDeep(last.current, value);
  useLayoutEffect(() => {
    last.current = shared;
  });
  return shared;
}
