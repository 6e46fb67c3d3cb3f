import type { Formats } from "kata/harness";

export const formats: Formats = {
  outputs: { active: { epoch: Number }, passive: {} },
};
