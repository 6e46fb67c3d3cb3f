import { existsSync, readFileSync } from "node:fs";
import { withLf } from "../../../files/line-endings.ts";
import type { Finding } from "../../../model/finding.ts";
import type { Kata } from "../../../model/kata.ts";
import { offersPython, pythonPaths } from "../../catalog/python-paths.ts";
import { readPythonMistakes } from "../../mistakes/read-mistakes.ts";
import { generatedPythonFiles } from "../../python-port/generate-port.ts";
import { javascriptWording } from "../../python-port/javascript-wording.ts";
import { readPythonNotes } from "../../python-port/python-notes.ts";
import type { FileCheck } from "../evidence.ts";

const MIN_MISTAKES = 3;

/** The Python port is complete, up to date and in Python's terms. */
export const pythonFiles: FileCheck = {
  id: "python-files",
  find: (kata) => [
    ...missing(kata),
    ...outdated(kata),
    ...mistakes(kata),
    ...wording(kata),
    ...notes(kata),
  ],
};

function missing({ paths }: Kata): Finding[] {
  const { settings, examples, reference } = pythonPaths(paths);
  return [settings, examples, reference]
    .filter((file) => !existsSync(file))
    .map((file) => ({
      check: "files",
      file,
      line: 1,
      message: "is missing",
      fix: "Write it.",
      isHarmful: true,
    }));
}

function outdated(kata: Kata): Finding[] {
  const python = pythonPaths(kata.paths);
  const where = { check: "python-generated", line: 1 };
  const command = `kata author docs ${kata.slug} --python`;
  try {
    return [...generatedPythonFiles(kata)]
      .filter(([file, fresh]) => read(file) !== fresh)
      .map(([file]) => ({
        ...where,
        ...(existsSync(file) && file !== python.interface && { check: "python-text" }),
        file,
        message: existsSync(file) ? "is out of date" : "is missing",
        fix: `Write it: ${command}`,
      }));
  } catch (error) {
    const { message } = (error as Error).cause as Error;
    return [{ ...where, file: python.settings, message, fix: `Then run: ${command}` }];
  }
}

function mistakes(kata: Kata): Finding[] {
  const all = readPythonMistakes(kata);
  const findings = all.flatMap(({ name, place, source, bug, killedBy }): Finding[] => {
    if (typeof source !== "string") {
      const message = `${name}: ${source.why}`;
      return [{ check: "edits-fit", ...place, message, fix: "Fix the entry." }];
    }
    if (bug !== "" && killedBy.length > 0) return [];
    const message = `${name} does not say what is wrong with it, or what catches it`;
    const fix = "Write one sentence, then: Caught by `property-id`.";
    return [{ check: "tags", ...place, message, fix }];
  });
  if (all.length >= MIN_MISTAKES) return findings;
  return findings.concat({
    check: "enough-subjects",
    file: pythonPaths(kata.paths).mistakes,
    line: 1,
    message: `the number of Python mistakes is ${all.length}`,
    fix: `Write at least ${MIN_MISTAKES}, as edits of solution.py.`,
  });
}

function wording({ paths }: Kata): Finding[] {
  const { statement, stub, reference } = pythonPaths(paths);
  const solution = read(reference);
  return [statement, stub].flatMap((file) =>
    javascriptWording(read(file))
      // A key of a JSON message keeps its spelling.
      .filter(({ word }) => !solution.includes(`"${word}"`))
      .map(({ word, line }) => ({
        check: "python-text",
        file,
        line,
        message: `"${word}" is JavaScript's wording`,
        fix: "Say it in Python's terms, with `example` or `replace` in python.yaml.",
      })),
  );
}

function notes({ paths }: Kata): Finding[] {
  if (!offersPython(paths) || !existsSync(paths.notes)) return [];
  return (readPythonNotes(paths)?.problems ?? []).map((message) => ({
    check: "python-text",
    file: pythonPaths(paths).notes,
    line: 1,
    message,
    fix: "Bring it in line with NOTES.md.",
  }));
}

function read(file: string): string {
  return existsSync(file) ? withLf(readFileSync(file, "utf8")) : "";
}
