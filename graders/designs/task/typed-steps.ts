import type { DesignTask } from "./design-parts.ts";

export function hasTypedSteps(task: DesignTask | undefined): boolean {
  return task?.typedSince !== undefined;
}

/** Whether no version of the task had steps in English. */
export function wasAlwaysTyped({ since: first = 1, typedSince }: DesignTask): boolean {
  return typedSince === first;
}
