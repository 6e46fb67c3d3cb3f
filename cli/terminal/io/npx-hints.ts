import type { Output } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import { PROGRAM_NAME } from "../../ui/text/program-name.ts";

/** With these, stdout is data or a document, and must not depend on how kata was started. */
const VERBATIM = /^(--json|--csv|--raw|--mermaid|--out(=-)?|completion)$/;

/** Without `--no`, the same command in another folder would fetch somebody else's package. */
const NPX = "npx --no -- ";

/** Someone who uses npx has no `kata` on their PATH, so every printed command gets the prefix. */
export function withNpxHints(
  ctx: CliContext,
  argv: readonly string[],
  commands: readonly string[],
): CliContext {
  if (ctx.env["npm_command"] !== "exec") return ctx;
  // Only a single space joins a command: `wrap` never breaks a line there.
  const command = new RegExp(
    String.raw`(?<!\bnpx(?: |\n *))${PROGRAM_NAME}(?= (?:--\w|(?:${commands.join("|")})(?![\w-]|'s\b)))`,
    "g",
  );
  const withHints = (text: string): string => text.replace(command, `${NPX}kata`);
  const prefixed = (output: Output): Output => ({ write: (text) => output.write(withHints(text)) });
  const isVerbatim = argv.some((word) => VERBATIM.test(word));
  const printing = isVerbatim ? {} : { stdout: prefixed(ctx.stdout), withHints };
  // Text is wrapped before it gets here. Room for the whole prefix would squeeze every table.
  return {
    ...ctx,
    ...printing,
    stderr: prefixed(ctx.stderr),
    columns: ctx.columns - "npx ".length,
  };
}
