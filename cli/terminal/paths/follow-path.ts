import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { isFile, isSamePath, pathFrom } from "../../../graders/files/index.ts";
import { isSlug } from "../../../graders/model/index.ts";
import {
  findWorkspace,
  isWorkspace,
  PYTHON_TEST_FILE,
  resolvePacks,
  TEST_FILE,
} from "../../../graders/records/index.ts";
import type { CliContext } from "../../context.ts";
import { withPackAround } from "../dialogues/packs/pack-around.ts";
import { type Call, FOR_AUTHORS } from "./call.ts";
import { pathOf, readTarget, type Target } from "./read-target.ts";
import { wrongPath } from "./wrong-path.ts";

/** The commands that use the exact file that a path names. Other commands use only the kata that it belongs to. */
const ON_THE_FILE = new Set("grade test watch debug serve review hint show".split(" "));

/**
 * Rewrites a call whose argument `key` may be a path in place of a kata or a design problem. `grade` with a
 * worksheet becomes `worksheet grade`.
 * @throws KataError `wrong-path`
 */
export async function followPath(call: Call, key: string, word: string): Promise<Call> {
  const { command } = call;
  // An empty argument, such as a script's unset variable, must not resolve to the current folder.
  if (word === "") return call;
  // Keeps the path for `--for reviewer`: it reviews that exact file, such as a mock interview's worksheet.
  if (call.args["for"] === "reviewer") return call;
  // Prefers a lesson's or a design problem's name to a folder with the same name.
  if (isSlug(word) && (command === "show" || !ON_THE_FILE.has(command))) return call;
  const moved = workspaceAround(call.ctx, word);
  const library = FOR_AUTHORS.test(command) ? withPackAround(call.ctx) : (moved ?? call.ctx);
  const target = await readTarget({ ...library, cwd: call.ctx.cwd }, word);
  // `kata open` reads links, worksheets and other people's files by itself.
  const isAttempt = target.kind === "kata" && (target.path === target.file || !isFile(target.path));
  if (command === "open" && !isAttempt) return call;
  if (target.kind === "name") return withArgs(call, { [key]: target.name });
  if (command === "grade" && target.kind === "sheet")
    return { ...call, command: "worksheet grade" };

  const args = argsFor(call, key, word, target);
  if (args === undefined) throw await wrongPath(call.ctx, command, word, target);
  if (target.kind !== "kata" || FOR_AUTHORS.test(command)) return withArgs(call, args);
  const followed = withArgs(moved === undefined ? call : movedTo(call, moved), args);
  if (!ON_THE_FILE.has(command)) return followed;
  return { ...followed, ctx: { ...followed.ctx, namedAttempt: target } };
}

/** Replaces paths to katas or design problems with their slugs in a list, as for `author verify`. Other words stay. */
export async function followPaths(call: Call, words: readonly string[]): Promise<Call> {
  const slugs: string[] = [];
  for (const word of words) {
    const target = isSlug(word) ? undefined : await readTarget(withPackAround(call.ctx), word);
    if (target?.kind === "kata") slugs.push(target.slug);
    else slugs.push(target?.kind === "task" ? target.system : word);
  }
  return withArgs(call, { slugs });
}

/** The arguments that take the path's place, or undefined if the command has no use for it. */
function argsFor(
  { command, ctx, args }: Call,
  key: string,
  word: string,
  target: Exclude<Target, { kind: "name" }>,
): Call["args"] | undefined {
  if (command === "worksheet grade" || command === "worksheet incident") {
    if (target.kind === "sheet") return { file: target.file };
    const isCode = target.kind === "kata" && !target.path.endsWith(".md");
    return isCode || target.kind === "task" ? undefined : { file: target.path };
  }
  if (target.kind === "sheet" || target.kind === "task")
    return key === "slug" ? undefined : { [key]: target.system };
  if (key === "problem") return target.kind === "missing" ? {} : undefined;
  if (target.kind === "kata") {
    const isTest = TEST_FILE.test(target.path) || PYTHON_TEST_FILE.test(target.path);
    if (command !== "test" || !isTest) return { [key]: target.slug };
    return {
      slug: target.slug,
      filters: [basename(target.path), ...(args["filters"] as string[])],
    };
  }
  const isHere = target.kind === "other" && isSamePath(target.path, ctx.cwd);
  if (isHere && ON_THE_FILE.has(command)) return { [key]: undefined };
  // `kata test` also takes a part of a test file's name.
  const isFilter = command === "test" && /^-|^[^\\/]*$|\.(test|spec)\b/.test(word);
  return isFilter ? {} : undefined;
}

function withArgs(call: Call, args: Call["args"]): Call {
  return { ...call, args: { ...call.args, ...args } };
}

/** The context of the workspace that holds a path, if the current folder is in none. */
function workspaceAround(ctx: CliContext, word: string): CliContext | undefined {
  const path = pathOf(ctx.cwd, word);
  const workspace = findWorkspace(path);
  if (isSlug(word) || !existsSync(path) || !isWorkspace(workspace)) return undefined;
  if (isWorkspace(findWorkspace(ctx.cwd))) return undefined;
  const moved = { ...ctx, cwd: workspace };
  const given = ctx.packs.flatMap(({ given: isGiven, dir }) => (isGiven && dir ? [dir] : []));
  return { ...moved, packs: resolvePacks(moved, given) };
}

/** Moves a call to the workspace that holds its path. File options stay relative to the current folder. */
function movedTo(call: Call, ctx: CliContext): Call {
  const { cwd, stderr } = call.ctx;
  stderr.write(`Using the workspace in ${pathFrom(cwd, ctx.cwd)}.\n`);
  const files = ["file", "html", "out", "dir"].flatMap((option) => {
    const value = call.args[option];
    return typeof value === "string" && value !== "-" ? [[option, resolve(cwd, value)]] : [];
  });
  return withArgs({ ...call, ctx }, Object.fromEntries(files));
}
