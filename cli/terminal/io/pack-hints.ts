import { shellWord } from "../../../graders/files/index.ts";
import type { Output } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import { PROGRAM_NAME } from "../../ui/text/program-name.ts";

/** A pack that was named with `--pack` is unknown to the next command, so printed commands name it again. */
export function withPackHints(ctx: CliContext): CliContext {
  const given = ctx.packs.filter((pack) => pack.given);
  if (given.length === 0) return ctx;
  const withFlag = (text: string): string =>
    given.reduce((result, { namespace, source }) => {
      const command = `${PROGRAM_NAME}(?= (?:grade|debug|hint) ${namespace}/)`;
      return result.replace(new RegExp(command, "g"), () => `kata --pack ${shellWord(source)}`);
    }, text);
  const stdout: Output = { write: (text) => ctx.stdout.write(withFlag(text)) };
  return { ...ctx, stdout };
}
