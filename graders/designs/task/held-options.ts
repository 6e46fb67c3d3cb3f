import type { Question } from "./design-parts.ts";

export type Option = Question["options"][number];

/** Whether a step that gives this option by `saidBy` is judged by it alone, whatever else the design has. */
export function isHeldTo(option: Option | undefined): option is Option {
  return (option?.consequence ?? option?.unsupported) !== undefined;
}
