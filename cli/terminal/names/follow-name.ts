import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { findTechnology, systemsInUse } from "../../../graders/designs/index.ts";
import { statsOf, warnIfDamaged } from "../../../graders/files/index.ts";
import { readIndex } from "../../../graders/katas/index.ts";
import { KataError } from "../../../graders/model/index.ts";
import { findWorkspace, hasAttemptFiles, inferSlug } from "../../../graders/records/index.ts";
import { readMock } from "../../../graders/rounds/index.ts";
import type { CliContext } from "../../context.ts";
import { withPackAround } from "../dialogues/packs/pack-around.ts";
import { type Call, FOR_AUTHORS } from "../paths/call.ts";
import { findMeanings, hasSheet, type Meaning, type Meanings } from "./find-meanings.ts";
import { kataNote, onlyKata, onlyWorksheet, worksheetNote } from "./other-kind.ts";

/** The commands that continue the user's work. If several packs have a kata of that name, they pick the begun one. */
const CONTINUES = new Set("grade hint show open review watch test debug serve history".split(" "));

/** The commands that also work on a worksheet, each with the options that apply to one. */
const FOR_BOTH_KINDS: Readonly<Record<string, readonly string[]>> = {
  grade: ["json", "html"],
  start: [],
  show: [],
  hint: [],
  history: ["json", "html"],
};

/** Options that do not indicate whether the user means a kata or a worksheet. */
const NEUTRAL_OPTIONS = new Set(["slug", "filters", "pack", "plain"]);
/** Options that are true unless they are negated. */
const ON_BY_DEFAULT = new Set(["budget", "pins", "step"]);

/**
 * Rewrites a call whose argument `key` names a kata or a design. A pack's kata gets its full slug, and
 * a design gets the command for worksheets. A name that has both always means the kata, because a
 * script that checks the code must not pass on a worksheet. stderr then mentions the design.
 * @throws KataError `unknown-kata` or `unknown-system` for the wrong kind, `missing-argument` if
 * several packs have the name
 */
export async function followName(call: Call, key: string, word: string): Promise<Call> {
  const { command, ctx, args } = call;
  const meanings = findMeanings(libraryOf(call), word);
  const { katas, design } = meanings;
  if (katas.length === 0 && design === undefined) return call;
  if (key === "problem" || key === "file" || args["format"] === "design")
    return asDesign(call, key, word, meanings);
  if (command === "open" && katas.length === 0) return call;
  const isBuiltIn = katas[0]?.slug === word;
  if (!isBuiltIn && (await isOtherPage(call, word))) return call;

  if (design !== undefined && katas.length === 0) {
    const fitsDesign = command === "mock" || hasOnlySharedOptions(call);
    const followed = fitsDesign ? onWorksheet(call, design.slug) : undefined;
    if (followed === undefined) throw await onlyWorksheet(ctx, command, design);
    return followed;
  }

  const kata = chooseKata(command, word, katas, CONTINUES.has(command) && !isBuiltIn);
  const twin = katas.find((other) => other !== kata && (other.isBegun || command === "start"));
  if (twin !== undefined) mention(call, `Using ${kata.slug}. There is also ${twin.slug}.`);
  // `kata open` mentions the other pages of a name by itself.
  if (design !== undefined && command !== "open" && (design.isBegun || command === "start")) {
    // Prints the note even with `--json`, because it explains the error that a grade without an attempt ends in.
    if (command === "grade" && !kata.isBegun)
      ctx.stderr.write(`${worksheetNote(command, design)}\n`);
    else mention(call, worksheetNote(command, design));
  }
  const name = command === "open" && word === `katas/${kata.slug}` ? word : kata.slug;
  return { ...call, args: { ...args, [key]: name } };
}

/** A call without a name goes to the last worksheet, if the user has begun only worksheets. */
export async function followNoName(call: Call): Promise<Call> {
  const slug = hasOnlySharedOptions(call) ? await lastWorksheet(call.ctx) : undefined;
  if (slug === undefined) return call;
  mention(call, `Using ${slug}, the worksheet that you touched last.`);
  return onWorksheet(call, slug) ?? call;
}

/** Gives each pack's kata in the lists and options of a call its full slug. */
export function followNames(call: Call, keys: readonly string[]): Call {
  const library = libraryOf(call);
  const args = { ...call.args };
  for (const key of keys) {
    const fullSlug = (word: string): string => {
      if (library.packs.some(({ namespace }) => namespace === word)) return word;
      const { katas, design } = findMeanings(library, word);
      // `--kata` and the slugs of `author verify` can also name a design problem, so such a name stays as it is.
      const isDesign =
        key === "kata" ? design !== undefined : key === "slugs" && design?.isOfPack === true;
      return katas.length === 0 || isDesign ? word : chooseKata(call.command, word, katas).slug;
    };
    const value = args[key];
    if (Array.isArray(value)) args[key] = value.map(fullSlug);
    if (typeof value === "string") args[key] = value.replaceAll(/[^\s,]+/g, fullSlug);
  }
  return { ...call, args };
}

function libraryOf({ command, ctx }: Call): CliContext {
  return FOR_AUTHORS.test(command) ? withPackAround(ctx) : ctx;
}

/** Resolves the name for a command that takes only design problems. */
function asDesign(call: Call, key: string, word: string, { katas, design }: Meanings): Call {
  const { cwd } = call.ctx;
  const [kata] = katas;
  if (existsSync(resolve(cwd, word))) return call;
  if (design === undefined) {
    if (kata === undefined || hasSheet(findWorkspace(cwd), word)) return call;
    throw onlyKata(word, kata);
  }
  if (key === "file" && kata?.isBegun === true && !design.isBegun) mention(call, kataNote(kata));
  return { ...call, args: { ...call.args, [key]: design.slug } };
}

/** The call that does the same for a worksheet, if there is one. */
function onWorksheet(call: Call, slug: string): Call | undefined {
  const { command, args } = call;
  const withArgs = (more: Call["args"]): Call => ({ ...call, args: { ...args, ...more } });
  const instead = (...words: string[]): Call => {
    const packs = (args["pack"] as string[] | undefined) ?? [];
    return { ...call, instead: [...words, ...packs.flatMap((pack) => ["--pack", pack])] };
  };
  switch (command) {
    case "grade": {
      const html = typeof args["html"] === "string" ? ["--html", args["html"]] : [];
      return instead("worksheet", "grade", slug, ...html, ...(args["json"] ? ["--json"] : []));
    }
    case "start":
      return instead("worksheet", slug);
    case "show":
      return instead("worksheet", slug, "--out", "-");
    case "hint":
    case "history":
      return withArgs({ slug, isDesign: true });
    case "mock":
      return args["format"] === undefined ? withArgs({ task: slug, format: "design" }) : undefined;
    default:
      return undefined;
  }
}

/** Whether all options also apply to a worksheet. An option such as `--file` or `--language` means code. */
function hasOnlySharedOptions({ command, args }: Call): boolean {
  return Object.entries(args).every(
    ([option, value]) =>
      NEUTRAL_OPTIONS.has(option) ||
      FOR_BOTH_KINDS[command]?.includes(option) === true ||
      (ON_BY_DEFAULT.has(option) && value === true),
  );
}

/** Whether `kata show` or `kata open` has a lesson or another page with this name, which comes first. */
async function isOtherPage({ command, ctx }: Call, word: string): Promise<boolean> {
  if (command !== "show" && command !== "open") return false;
  if (command === "show" && findTechnology(word) !== undefined) return true;
  const { appPages } = await import("../dialogues/app-pages.ts");
  return appPages(ctx, []).some(
    ([name, address]) => name === word && !address.startsWith("/designs/"),
  );
}

function chooseKata(
  command: string,
  word: string,
  katas: readonly Meaning[],
  prefersBegun = false,
): Meaning {
  const begun = katas.filter(({ isBegun }) => isBegun);
  const candidates = prefersBegun && begun.length > 0 ? begun : katas;
  const [first] = candidates;
  if (first !== undefined && (candidates.length === 1 || !first.slug.includes("/"))) return first;
  const slugs = candidates.map(({ slug }) => slug);
  throw new KataError("missing-argument", {
    command,
    what: `to know which ${word} you mean: ${slugs.join(" or ")}`,
    example: slugs[0] ?? word,
  });
}

function mention({ ctx, args }: Call, note: string): void {
  if (args["json"] !== true) ctx.stderr.write(`${note}\n`);
}

/** The design whose worksheet was changed last, if the user has begun no kata here. */
export async function lastWorksheet(ctx: CliContext): Promise<string | undefined> {
  if ((await inferSlug(ctx)) !== undefined) return undefined;
  if ((await readIndex(ctx)).some(({ slug }) => hasAttemptFiles(ctx, slug))) return undefined;
  const workspace = findWorkspace(ctx.cwd);
  // An open mock interview counts as begun work too, although its code is not in attempts/.
  if (warnIfDamaged(ctx, () => readMock(workspace)) !== undefined) return undefined;
  const sheets = [...systemsInUse(workspace).keys()].flatMap((slug) => {
    const stats = statsOf(join(workspace, "worksheets", `${slug}.md`));
    return stats === undefined ? [] : { slug, changedMs: stats.mtimeMs };
  });
  return sheets.toSorted((a, b) => b.changedMs - a.changedMs)[0]?.slug;
}
