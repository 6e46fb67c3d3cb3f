import { withLf } from "../../../files/line-endings.ts";
import type { KataLevel } from "../../../model/kata-manifest.ts";
import { pythonName } from "../../../model/python-names.ts";
import { type PythonBlock, pythonBlocks } from "./python-blocks.ts";

/** A Python stub, reduced to what the levels up to `level` require. */
export function pythonStubAtLevel(
  stub: string,
  levels: readonly KataLevel[],
  level: number,
): string {
  const later = namesAddedBy(levels.slice(level));
  const cut = pythonBlocks(stub).flatMap((block) => namedParts(block, later));
  return `${without(stub, cut).trim()}\n`;
}

/** The code that one level adds. New methods stand under the name of their class. */
export function pythonAdditions(stub: string, levels: readonly KataLevel[], level: number): string {
  const open = withLf(pythonStubAtLevel(stub, levels, level));
  if (level === 1) return open.replaceAll(/^(?:from \S+ )?import (?:\([^)]*\)|.*)\n/gm, "").trim();
  const added = namesAddedBy(levels.slice(level - 1, level));
  return pythonBlocks(open)
    .flatMap((block) => {
      const parts = namedParts(block, added);
      if (parts.length === 0) return [];
      const code = parts
        .map(({ from, to }) => open.slice(from, to))
        .join("")
        .replace(/^\n+/, "");
      return parts[0] === block ? code : `class ${block.name}:  # Add to this class:\n${code}`;
    })
    .join("\n\n\n");
}

/** The example tests of the levels from `first` to `level`, which import nothing of later levels. */
export function pythonLevelExamples(
  source: string,
  levels: readonly KataLevel[],
  first: number,
  level: number,
): string {
  const wanted = levels.slice(first - 1, level).flatMap(({ examples }) => examples.map(testName));
  const cut = pythonBlocks(source).flatMap((block) => {
    const tests = block.members.filter(({ name }) => name.startsWith("test_"));
    const others = tests.filter(
      ({ name }) => !wanted.includes(testName(name.slice("test_".length))),
    );
    return tests.length > 0 && others.length === tests.length ? block : others;
  });
  const later = namesAddedBy(levels.slice(level));
  return without(source, cut).replace(
    /(?<=^from (?!kata_kit )\w+ import )(?:\([^)]*\)|.*)/gm,
    (list) => {
      const names = list.split(/[(),]/).map((name) => name.trim());
      return names.filter((name) => name !== "" && !later.includes(name)).join(", ");
    },
  );
}

/** Whether a level adds a function or method that the attempt never mentions. */
export function lacksLevel(attempt: string, levels: readonly KataLevel[], level: number): boolean {
  const words = new Set(attempt.match(/\w+/g));
  return namesAddedBy(levels.slice(level - 1, level))
    .map((name) => name.replace(/.*\./, ""))
    .some((name) => /^[a-z]/.test(name) && !words.has(name));
}

/** A test's name, without what differs between the two languages. */
function testName(name: string): string {
  return name.toLowerCase().replaceAll(/[^a-z0-9]/g, "");
}

function namesAddedBy(levels: readonly KataLevel[]): string[] {
  return levels
    .flatMap(({ methods }) => methods)
    .map((name) => name.replace(/\.constructor$/, ".__init__").replaceAll(/\w+/g, pythonName));
}

function namedParts(block: PythonBlock, names: readonly string[]): PythonBlock[] {
  if (names.includes(block.name)) return [block];
  return block.members.filter(({ name }) => names.includes(`${block.name}.${name}`));
}

function without(source: string, blocks: readonly PythonBlock[]): string {
  return blocks
    .reduceRight((text, { from, to }) => text.slice(0, from) + text.slice(to), source)
    .replaceAll(/^(class .*:\n)\n+/gm, "$1");
}
