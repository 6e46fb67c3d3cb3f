import { resolve } from "node:path";
import {
  isProven,
  loadKata,
  replaceChosenFile,
  type Verification,
  EXIT,
  KataError,
  type ExitCode,
} from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { requireSolutions } from "../packs/require-solutions.ts";
import { untilInterrupted } from "../terminal/interrupt.ts";
import { cannotWrite } from "../workspace/write-problem.ts";
import { chooseKatas } from "./choose-katas.ts";
import { junitXml } from "./junit.ts";
import { matrixHtml } from "./matrix-html.ts";
import { matrixText } from "./matrix-text.ts";
import { proveKatas } from "./prove-katas.ts";
import { showSameAs } from "./same-as.ts";
import { verificationText } from "./verification-text.ts";
import { recordMutant, showMutants } from "./verify-mutants.ts";

/** Proves katas: 0 when all are sound, 1 when there are findings, 5 when noise left one undecided. */
export async function run(ctx: CliContext, args: ArgsOf<"verify">): Promise<ExitCode> {
  const depth = depthOf(args);
  const chosen = (await chooseKatas(ctx, { slugs: [], ...args })).map((slug) =>
    loadKata(ctx, slug),
  );
  for (const kata of chosen) requireSolutions(kata);
  const katas = args.unproven === true ? chosen.filter((kata) => !isProven(kata)) : chosen;
  if (args.equivalent !== undefined || args.reason !== undefined) {
    return recordMutant(ctx, katas, args);
  }
  if (args.mutants === true) return showMutants(ctx, katas, args);
  if (args.sameAs !== undefined) return showSameAs(ctx, katas, args.sameAs, args.json === true);
  const [only] = katas.length === 1 ? katas : [];
  if (args.html !== undefined && only === undefined) {
    const why = "a page shows one kata: name it";
    throw new KataError("bad-option", {
      option: "--html",
      value: `${katas.length} katas`,
      why,
      command: "verify",
    });
  }
  const isText = args.json !== true;
  // The document comes at the end; until then, who waits for many katas hears of each.
  const lines = isText ? ctx.stdout : only === undefined ? ctx.stderr : undefined;
  const proofs = await untilInterrupted((signal) =>
    proveKatas(ctx, katas, {
      ...args,
      depth,
      signal,
      onProof: ({ result, isCached }) => {
        lines?.write(verificationText(result, isCached, ctx));
      },
    }),
  );
  const results = proofs.map(({ result }) => result);
  if (!isText) ctx.stdout.write(`${JSON.stringify({ schemaVersion: 2, results }, null, 2)}\n`);
  const [first] = results;
  const showsMatrix = args.matrix === true || (only !== undefined && depth !== "quick");
  for (const result of isText && showsMatrix ? results : []) {
    const text = matrixText(result, ctx);
    ctx.stdout.write(text === "" ? "" : `\n${text}`);
  }
  if (args.html !== undefined && first !== undefined) writeOut(ctx, args.html, matrixHtml(first));
  if (args.junit !== undefined) writeOut(ctx, args.junit, junitXml(results, ctx.cwd));
  const exits = results.map(exitOf);
  if (isText) ctx.stdout.write(closing(exits, depth));
  return [EXIT.failed, EXIT.inconclusive].find((exit) => exits.includes(exit)) ?? EXIT.ok;
}

function depthOf({ quick, matrix, html }: ArgsOf<"verify">): Verification["depth"] {
  if (matrix !== true && html === undefined) return quick === true ? "quick" : "full";
  if (quick !== true) return "matrix";
  const value = matrix === true ? "--matrix" : "--html";
  const why = "the matrix needs a full proof";
  throw new KataError("bad-option", { option: "--quick", value, why, command: "verify" });
}

function exitOf({ findings, notMeasured }: Verification): ExitCode {
  if (findings.length > 0) return EXIT.failed;
  return notMeasured.length > 0 ? EXIT.inconclusive : EXIT.ok;
}

function closing(exits: readonly ExitCode[], depth: Verification["depth"]): string {
  if (exits.length === 0) return "Nothing has changed: there is nothing to verify.\n";
  if (exits.length === 1) return "";
  const count = (exit: ExitCode): number => exits.filter((each) => each === exit).length;
  const verdict = depth === "quick" ? "pass the quick check" : "are sound";
  const open = count(EXIT.inconclusive) > 0 ? `; ${count(EXIT.inconclusive)} not measured` : "";
  return `${count(EXIT.ok)} of ${exits.length} katas ${verdict}${open}.\n`;
}

function writeOut(ctx: CliContext, file: string, text: string): void {
  const path = resolve(ctx.cwd, file);
  try {
    replaceChosenFile(path, text);
  } catch (error) {
    throw cannotWrite(path, error);
  }
  ctx.stderr.write(`Wrote ${file}\n`);
}
