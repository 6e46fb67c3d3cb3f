import { useSyncExternalStore } from "react";

/* A browser may refuse storage, or have none left. The app then works on without it. */

/** The keys whose latest value is not stored. */
const refused = new Set<string>();
const listeners = new Set<() => void>();

export function readStored(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Undefined removes the entry. */
export function store(key: string, value: string | undefined): void {
  refused.delete(key);
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
  } catch {
    if (value !== undefined) refused.add(key);
  }
  // The caller may be rendering.
  for (const listener of listeners) queueMicrotask(listener);
}

/** Whether something that was given to `store` would be lost with this tab. */
export function useIsStorageRefused(): boolean {
  return useSyncExternalStore(subscribe, () => refused.size > 0);
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function storedKeys(prefix: string): string[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix));
  } catch {
    return [];
  }
}
