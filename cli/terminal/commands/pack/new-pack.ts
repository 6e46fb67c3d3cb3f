import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import {
  cannotWrite,
  PACKAGE_ROOT,
  pathFrom,
  render,
  replaceFile,
  shellWord,
} from "../../../../graders/files/index.ts";
import { PACK_FORMAT } from "../../../../graders/katas/index.ts";
import { isSlug, KataError } from "../../../../graders/model/index.ts";
import { refreshTsconfig } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { EXAMPLE_MARK } from "../../../workspace/packs/authoring/kata-templates.ts";

interface NewPack {
  readonly author?: string;
  readonly license?: string;
}

const TEMPLATE = "pack";

/**
 * Writes a pack with an example kata, lesson and cards, ready for npm, into a new folder.
 * @throws KataError `bad-option` or `cannot-write`.
 */
export function newPack(ctx: CliContext, namespace: string, options: NewPack): void {
  if (!isSlug(namespace)) {
    const why = "a pack's name must be kebab-case, at most 40 characters: acme, or acme-storage";
    throw new KataError("bad-option", { ...NEW, value: `"${namespace}"`, why });
  }
  const license = options.license ?? "MIT";
  if (!/^[\w.+() -]{1,80}$/.test(license)) {
    const why = "give an SPDX identifier, such as MIT or CC-BY-4.0";
    throw new KataError("bad-option", {
      option: "--license",
      value: license,
      why,
      command: "pack",
    });
  }
  const author = options.author?.trim() || gitUserName(ctx.cwd);
  if (author === undefined || !/^\P{Cc}{1,100}$/u.test(author)) {
    throw new KataError("missing-argument", {
      command: "pack new",
      what: "the name of an author",
      example: 'acme --author "Ada Lovelace"',
    });
  }
  const dir = resolve(ctx.cwd, namespace);
  const files = fill(templateFiles(), templateData(namespace, author, license));
  writeAll(ctx.cwd, dir, files);
  const shown = pathFrom(ctx.cwd, dir);
  ctx.stdout.write(
    `${[
      `Wrote the pack ${namespace} to ${shown}, with an example kata, lesson and cards.`,
      "",
      `Go there:              cd ${shellWord(shown)}`,
      "Add a design problem:  kata --pack . worksheet new pastebin",
      "Add a kata:            kata --pack . author new my-kata",
      "See it as a student:   kata --pack . open",
      "Hand it out:           kata pack build --for students",
      `Run all our checks:    kata --pack . author verify ${namespace}`,
      "",
      "Its README.md says where everything goes.",
    ].join("\n")}\n`,
  );
}

const NEW = { option: "pack new", command: "pack" };

function templateData(
  namespace: string,
  author: string,
  license: string,
): Readonly<Record<string, string>> {
  return {
    namespace,
    package: `kata-pack-${namespace}`,
    description: `A system-design course for kata: ${namespace}.`,
    author,
    license,
    licenseText: license === "MIT" ? mitText(author) : licensePlaceholder(license, author),
    exampleMark: EXAMPLE_MARK,
    format: String(PACK_FORMAT),
    verify: `kata --pack . author verify ${namespace}`,
  };
}

/** Reuses kata's own MIT license with a different copyright holder. */
function mitText(author: string): string {
  const text = readFileSync(join(PACKAGE_ROOT, "LICENSE"), "utf8").trimEnd();
  return text.replace(/^Copyright .*$/m, `Copyright (c) ${author}`);
}

function licensePlaceholder(license: string, author: string): string {
  return `Copyright (c) ${author}. Licensed under ${license}.\n\nPut the text of that license here before you publish.`;
}

/** The template's files, relative to its folder. Each ends in `.hbs`. */
function templateFiles(): string[] {
  const root = join(PACKAGE_ROOT, "templates", TEMPLATE);
  return readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(root, name)).isFile())
    .sort();
}

function fill(
  names: readonly string[],
  data: Readonly<Record<string, string>>,
): ReadonlyMap<string, string> {
  return new Map(
    names.map((name) => [name.replace(/\.hbs$/, ""), render(join(TEMPLATE, name), data)]),
  );
}

function writeAll(cwd: string, dir: string, files: ReadonlyMap<string, string>): void {
  if (existsSync(dir)) {
    const why = `${pathFrom(cwd, dir)} already exists`;
    throw new KataError("bad-option", { ...NEW, value: pathFrom(cwd, dir), why });
  }
  try {
    for (const [name, text] of files) replaceFile(join(dir, name), text);
    refreshTsconfig(dir);
  } catch (error) {
    throw cannotWrite(pathFrom(cwd, dir), error);
  }
}

/** The git user name, or undefined if it is unset or git is missing. */
function gitUserName(cwd: string): string | undefined {
  try {
    const name = execFileSync("git", ["config", "user.name"], {
      cwd,
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
    });
    return name.trim() || undefined;
  } catch {
    return undefined;
  }
}
