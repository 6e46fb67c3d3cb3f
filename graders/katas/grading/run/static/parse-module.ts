import { spawn } from "node:child_process";
import { KataError } from "../../../../model/kata-error.ts";
import { schedulingOf, startDeadline } from "../deadline.ts";
import type { Program } from "./syntax.ts";

/** The compiler's own parser, so what is checked is what will run. Types stay in the tree. */
const OPTIONS = { lang: "ts", sourceType: "module", preserveParens: false } as const;

/**
 * The parser recurses in native code, so deep nesting crashes the whole process with a segmentation
 * fault that JavaScript cannot catch. Below these counts of opening brackets and characters,
 * nesting uses at most four fifths of an 8 MB stack.
 */
const MAX_SAFE_BRACKETS = 1_000;
const MAX_SAFE_CHARACTERS = 16_000;
const PROBE_MS = 10_000;

/** The syntax tree; `broken` when the text does not parse, `too-deep` when parsing it is dangerous. */
export async function parseModule(text: string): Promise<Program | "broken" | "too-deep"> {
  if (isLarge(text) && !(await survivesParsing(text))) return "too-deep";
  const { parseSync } = await import("rolldown/utils");
  const { program, errors } = parseSync("attempt.ts", text, OPTIONS);
  return errors.some(({ severity }) => severity === "Error") ? "broken" : program;
}

function isLarge(text: string): boolean {
  return (
    text.length > MAX_SAFE_CHARACTERS || (text.match(/[([{<]/g)?.length ?? 0) > MAX_SAFE_BRACKETS
  );
}

/**
 * Parses in a separate process that is allowed to crash. Takes about 60 ms, for large files only.
 */
function survivesParsing(text: string): Promise<boolean> {
  const script = `
    import { readFileSync } from "node:fs";
    const { parseSync } = await import(${JSON.stringify(import.meta.resolve("rolldown/utils"))});
    void parseSync("attempt.ts", readFileSync(0, "utf8"), ${JSON.stringify(OPTIONS)}).program;`;
  return new Promise((settle, reject) => {
    const child = spawn(process.execPath, ["--input-type=module", "--eval", script], {
      env: {},
      stdio: ["pipe", "ignore", "ignore"],
    });
    const cancel = startDeadline(PROBE_MS, schedulingOf(child.pid), (how) => {
      if (how === "starved") reject(new KataError("too-busy"));
      child.kill("SIGKILL");
    });
    child.on("error", reject);
    child.on("close", (code) => {
      cancel();
      settle(code === 0);
    });
    // It may be dead before it has read everything.
    child.stdin.on("error", () => undefined);
    child.stdin.end(text);
  });
}
