import type { Instructions } from "../../designs/sheet/document/instructions.ts";

export const ENGLISH_INSTRUCTIONS: Instructions = {
  partials: { steps: "english-steps", copies: "english-copies" },
  onContested: (data) =>
    `Two requests may want the same ${data.join(" or ")} at once: say in your write what stops the second.`,
  onMustFollow: "",
};
