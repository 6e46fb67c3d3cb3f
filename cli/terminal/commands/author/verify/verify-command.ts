import { mkdirSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { cannotWrite, replaceChosenFile } from "../../../../../graders/files/index.ts";
import {
  hasPythonPort,
  isProven,
  loadKata,
  requireSolutions,
  type Verification,
} from "../../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, type Kata, KataError } from "../../../../../graders/model/index.ts";
import type { CliContext } from "../../../../context.ts";
import { withPackAround } from "../../../dialogues/packs/pack-around.ts";
import { proveKatas } from "../../../../workspace/packs/prove-katas.ts";
import { BatchProgress } from "../../../io/batch-progress.ts";
import { untilInterrupted } from "../../../io/interrupt.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { VERIFY } from "../usage.ts";
import { chooseParts } from "./choose-parts.ts";
import { junitXml } from "./junit.ts";
import { matrixText } from "./matrix-text.ts";
import { showSameAs } from "./same-as.ts";
import { verificationText } from "./verification-text.ts";
import { recordMutant, showMutants } from "./verify-mutants.ts";
import { packJson, packSuites, type PackVerification, verifyPack } from "./verify-packs.ts";

/** Verifies katas and packs. Exits 0 if all are sound, 1 on findings, and 5 if noise left one undecided. */
export async function run(outer: CliContext, args: ArgsOf<typeof VERIFY>): Promise<ExitCode> {
  const ctx = withPackAround(outer);
  const depth = depthOf(args);
  const choice = await chooseParts(ctx, { slugs: [], ...args });
  const chosen = offering(
    choice.slugs.map((slug) => loadKata(ctx, slug)),
    args,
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
      command: "author verify",
    });
  }
  const isText = args.json !== true;
  // The JSON is printed at the end, so with several katas, report each result on stderr as it
  // arrives.
  const output = isText ? ctx.stdout : only === undefined ? ctx.stderr : undefined;
  const packs: PackVerification[] = [];
  for (const pack of choice.packs)
    packs.push(await verifyPack(ctx, pack, (text) => output?.write(text)));
  const proofs = await untilInterrupted((signal) =>
    proveKatas(ctx, katas, {
      ...args,
      depth,
      signal,
      progress: new BatchProgress(ctx, katas.length),
      onProof: ({ result, isCached }) => {
        output?.write(verificationText(result, isCached, ctx));
      },
    }),
  );
  const results = proofs.map(({ result }) => result);
  if (!isText) {
    const json = {
      schemaVersion: 2,
      // Omits the verdicts: they are in verdicts.json, and would be most of the output.
      results: results.map((result) => ({ ...result, verdicts: undefined })),
      packs: packs.map(packJson),
    };
    ctx.stdout.write(`${JSON.stringify(json, null, 2)}\n`);
  }
  const [first] = results;
  const showsMatrix = args.matrix === true || (only !== undefined && depth !== "quick");
  for (const result of isText && showsMatrix ? results : []) {
    const text = matrixText(result, ctx);
    ctx.stdout.write(text === "" ? "" : `\n${text}`);
  }
  if (args.html !== undefined && first !== undefined) {
    const { matrixHtml } = await import("../../../../ui/verify/matrix-html.tsx");
    writeOut(ctx, args.html, matrixHtml(first));
  }
  if (args.junit !== undefined)
    writeOut(ctx, args.junit, junitXml([...packs.flatMap(packSuites), ...results], ctx.cwd));
  const exits = results.map(exitOf);
  const parts = packs.flatMap((pack) => pack.parts);
  if (isText && (exits.length > 0 || parts.length === 0))
    ctx.stdout.write(summaryLine(exits, depth));
  const faulty = parts.filter(({ findings }) => findings.length > 0).map(({ name }) => name);
  if (faulty.length > 0) {
    // Names the faulty pack parts again, because the katas' results may have scrolled them off the screen.
    if (isText && exits.length > 0)
      ctx.stdout.write(`See the findings above for: ${faulty.join(", ")}\n`);
    return EXIT.failed;
  }
  return [EXIT.failed, EXIT.inconclusive].find((exit) => exits.includes(exit)) ?? EXIT.ok;
}

/** Filters the katas by `--language`. For Python, a kata without a port is skipped, or is an error if it was named. */
function offering(katas: Kata[], { language, slugs = [] }: ArgsOf<typeof VERIFY>): Kata[] {
  if (language !== "python") return katas;
  const without = katas.find(({ paths }) => !hasPythonPort(paths));
  if (without === undefined || slugs.length === 0)
    return katas.filter(({ paths }) => hasPythonPort(paths));
  const why = `${without.slug} is TypeScript only: add python/python.yaml to its folder`;
  throw new KataError("bad-option", {
    option: "--language",
    value: language,
    why,
    command: "author verify",
  });
}

function depthOf({ quick, matrix, html }: ArgsOf<typeof VERIFY>): Verification["depth"] {
  if (matrix !== true && html === undefined) return quick === true ? "quick" : "full";
  if (quick !== true) return "matrix";
  const value = matrix === true ? "--matrix" : "--html";
  const why = "the matrix needs full verification";
  throw new KataError("bad-option", { option: "--quick", value, why, command: "author verify" });
}

function exitOf({ findings, notMeasured }: Verification): ExitCode {
  if (findings.length > 0) return EXIT.failed;
  return notMeasured.length > 0 ? EXIT.inconclusive : EXIT.ok;
}

function summaryLine(exits: readonly ExitCode[], depth: Verification["depth"]): string {
  if (exits.length === 0) return "Nothing has changed: there is nothing to verify.\n";
  if (exits.length === 1) return "";
  const count = (exit: ExitCode): number => exits.filter((each) => each === exit).length;
  const verdict = depth === "quick" ? "pass the quick check" : "are sound";
  const unmeasured =
    count(EXIT.inconclusive) > 0 ? `; ${count(EXIT.inconclusive)} not measured` : "";
  return `${count(EXIT.ok)} of ${exits.length} katas ${verdict}${unmeasured}.\n`;
}

function writeOut(ctx: CliContext, file: string, text: string): void {
  const path = resolve(ctx.cwd, file);
  try {
    mkdirSync(dirname(path), { recursive: true });
    replaceChosenFile(path, text);
  } catch (error) {
    throw cannotWrite(path, error);
  }
  ctx.stderr.write(`Wrote ${file}\n`);
}
