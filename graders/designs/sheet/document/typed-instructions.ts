import type { Instructions } from "./instructions.ts";

export const TYPED_INSTRUCTIONS: Instructions = {
  partials: { copies: "typed-copies" },
  onContested: (data) => `Requests race on ${data.map((it) => `\`${it}\``).join(" and ")}.`,
  onMustFollow: "It must finish despite crashes.",
};
