import { type ComponentType, lazy } from "react";

/**
 * A component whose code is downloaded when it is first shown. Until then, the nearest `Suspense`
 * waits, so the page before stays on the screen.
 */
export function onFirstUse<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> {
  return lazy(async () => ({ default: await load() }));
}
