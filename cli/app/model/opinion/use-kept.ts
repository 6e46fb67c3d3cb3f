import { useState } from "react";

/** The opinions and typed answers, until the app is reloaded. */
export const KEPT: Map<string, unknown> = new Map();

/**
 * State that outlives its component. A change gets the latest value.
 * @param key must not change while the component is mounted
 */
export function useKept<Value>(
  key: string,
  initial: Value,
): [Value, (change: (old: Value) => Value) => void] {
  const latest = (): Value => (KEPT.get(key) as Value | undefined) ?? initial;
  const [value, setValue] = useState(latest);
  const keep = (change: (old: Value) => Value): void => {
    KEPT.set(key, change(latest()));
    setValue(latest);
  };
  return [value, keep];
}
