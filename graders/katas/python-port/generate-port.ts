import { existsSync } from "node:fs";
import { withLf } from "../../files/line-endings.ts";
import { readInput } from "../../files/read-input.ts";
import { decodeText } from "../../model/decode-text.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import { pythonProse } from "../../model/python-prose.ts";
import { pythonPaths } from "../catalog/python-paths.ts";
import { readStub } from "./read-stub.ts";
import { Settings } from "./settings.ts";
import { describeInterface, writeInterface } from "./write-interface.ts";
import { writeStatement } from "./write-statement.ts";
import { writeStub } from "./write-stub.ts";

/**
 * What each generated file of a kata's Python port should hold. Empty without `python.yaml`.
 * @throws KataError `content-broken`
 */
export function generatedPythonFiles({ slug, paths }: Kata): Map<string, string> {
  const python = pythonPaths(paths);
  if (!existsSync(python.settings)) return new Map();
  const read = (file: string): string => withLf(decodeText(readInput(file, MAX_BYTES.manifest)));
  try {
    const sources = [read(paths.stub), read(paths.statement), read(python.settings)] as const;
    // Keep a port at version 1, so that it is judged as before, until its author changes the interface.
    const first = generatePort(...sources, 1);
    const isUnchanged = existsSync(python.interface) && read(python.interface) === first.interface;
    const port = isUnchanged ? first : generatePort(...sources);
    const parts = ["interface", "stub", "statement"] as const;
    return new Map(parts.map((part) => [python[part], port[part]]));
  } catch (error) {
    const why = `${python.settings}: ${(error as Error).message}`;
    throw new KataError("content-broken", { slug, why }, error);
  }
}

/** @param defaultVersion applies unless the settings name one. Without it, the newest rules apply. */
export function generatePort(
  typescriptStub: string,
  typescriptStatement: string,
  yaml: string,
  defaultVersion?: number,
): Record<"interface" | "stub" | "statement", string> {
  const settings = new Settings(yaml);
  const definitions = readStub(typescriptStub, settings);
  const described = describeInterface(
    definitions,
    settings,
    settings.specVersion ?? defaultVersion,
  );
  const renames = new Map(
    settings.entries("renames").map(([place, name]) => [place.replace(/.*\.|_$/g, ""), name]),
  );
  const translate = (prose: string): string =>
    pythonProse(prose, described).replace(/`[^`]*`/g, (code) =>
      code.replace(/"[^"]*"|\w+\(?/g, (word) => renames.get(word) ?? word),
    );
  const { stub, declarations } = writeStub(definitions, (doc) =>
    settings.replaceIn(translate(doc)),
  );
  const statement = writeStatement(
    typescriptStatement,
    declarations,
    described,
    settings,
    translate,
  );
  const unused = settings.unused().map((entry) => JSON.stringify(entry));
  if (unused.length > 0)
    throw new Error(`Correct or remove the entries that match nothing: ${unused.join(", ")}`);
  return { interface: writeInterface(described), stub, statement };
}
