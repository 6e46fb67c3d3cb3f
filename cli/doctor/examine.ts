import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import {
  activeProtections,
  BUILT,
  canLoadGrader,
  packageVersion,
  plural,
  readIndex,
} from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { isSupportedNode, SUPPORTED_NODE } from "../node-version.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { writeProblem } from "../workspace/write-problem.ts";
import { trialGrade } from "./trial-grade.ts";

/** One thing looked at: `bad` makes grading impossible, `warning` makes it weaker. */
export interface Diagnosis {
  readonly id: string;
  readonly state: "good" | "warning" | "bad";
  readonly text: string;
}

const DEPENDENCIES = ["vitest", "fast-check", "tinybench", "typescript"];

/** Looks at all that a grade depends on, then tries one. */
export async function examine(ctx: CliContext, signal: AbortSignal): Promise<Diagnosis[]> {
  const protections = activeProtections().map(({ id, active, detail }): Diagnosis => ({
    id: `protection:${id}`,
    state: active ? "good" : "warning",
    text: `Protection ${id}: ${detail}`,
  }));
  return [
    await nodeVersion(process.versions.node),
    await kata(ctx.root),
    ...DEPENDENCIES.map((name) => dependency(ctx.root, name)),
    load(availableParallelism(), process.platform === "win32" ? undefined : loadavg()[0]),
    scratchFolder(),
    workspaceFolder(findWorkspace(ctx.cwd)),
    ...protections,
    await trialGrade(signal),
  ];
}

async function nodeVersion(version: string): Promise<Diagnosis> {
  const id = "node";
  if (isSupportedNode(version))
    return { id, state: "good", text: `Node ${version} (supported: ${SUPPORTED_NODE})` };
  return (await canLoadGrader())
    ? {
        id,
        state: "warning",
        text: `Node ${version} is not supported, but may work: install ${SUPPORTED_NODE}`,
      }
    : {
        id,
        state: "bad",
        text: `Node ${version} cannot load the grader: install ${SUPPORTED_NODE}`,
      };
}

async function kata(root: string): Promise<Diagnosis> {
  const id = "kata";
  if (!existsSync(BUILT.kitTypes)) {
    return { id, state: "bad", text: `kata in ${root} is not built: run npm run build there` };
  }
  const count = (await readIndex({ root })).length;
  const katas = `${count} ${plural(count, "kata")}`;
  return { id, state: count === 0 ? "bad" : "good", text: `kata ${packageVersion()}, ${katas}` };
}

function dependency(root: string, name: string): Diagnosis {
  // A package may hide its package.json from imports, so it is looked for where imports look.
  const folders = createRequire(join(root, "package.json")).resolve.paths(name) ?? [];
  const manifest = folders.map((dir) => join(dir, name, "package.json")).find(existsSync);
  if (manifest === undefined) {
    return { id: name, state: "bad", text: `${name} is missing: reinstall kata` };
  }
  const { version } = JSON.parse(readFileSync(manifest, "utf8")) as { version: string };
  return { id: name, state: "good", text: `${name} ${version}` };
}

/** Budgets compare times, so other work on the machine blurs them. Windows has no load average. */
export function load(cores: number, average: number | undefined): Diagnosis {
  const size = `${cores} ${plural(cores, "core")}`;
  if (average === undefined) return { id: "load", state: "good", text: size };
  const facts = `${size}, load ${average.toFixed(1)}`;
  return average < cores
    ? { id: "load", state: "good", text: `${facts}: quiet enough to judge budgets` }
    : { id: "load", state: "warning", text: `${facts}: busy, so budgets may be inconclusive` };
}

function scratchFolder(): Diagnosis {
  const problem = tryToWrite(tmpdir());
  return problem === undefined
    ? { id: "scratch", state: "good", text: `${tmpdir()} is writable` }
    : { id: "scratch", state: "bad", text: `${tmpdir()} cannot be written: ${problem}` };
}

function workspaceFolder(workspace: string): Diagnosis {
  const problem = tryToWrite(workspace);
  if (problem === undefined) {
    return { id: "workspace", state: "good", text: `${workspace} is writable` };
  }
  const text = `${workspace} cannot be written (${problem}): your grades would not be kept`;
  return { id: "workspace", state: "warning", text };
}

function tryToWrite(folder: string): string | undefined {
  try {
    rmSync(mkdtempSync(join(folder, ".kata-doctor-")), { recursive: true });
    return undefined;
  } catch (error) {
    return writeProblem(error);
  }
}
