import type { Context } from "../../../graders/model/index.ts";
import type { Warning } from "../api/workspace.ts";

/** Also sends the engine's warnings to the app or the assistant, whose user does not watch the terminal. */
export function forwardWarnings(
  { stderr }: Context,
  send: (warning: Warning) => void,
): Context["stderr"] {
  return {
    write(text) {
      stderr.write(text);
      const headline = "kata could not use some of your files.";
      const detail = text.trim();
      if (detail !== "") send({ kind: "warning", headline, detail, isUnsaved: false });
    },
    unsaved(headline, detail) {
      stderr.write(`Warning: ${headline} ${detail}\n`);
      send({ kind: "warning", headline, detail, isUnsaved: true });
    },
  };
}
