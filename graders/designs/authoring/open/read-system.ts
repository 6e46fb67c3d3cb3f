import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { withComputedFigures } from "../../render/figures/definition-figures.ts";
import { invalidFile } from "../../problem/definition-error.ts";
import { type DefinitionProblem, DefinitionText } from "../../problem/definition-text.ts";
import type { DesignTask } from "../../problem/design-parts.ts";
import { dropOldKeys } from "../../problem/drop-old-keys.ts";
import { INTERVIEW_FILE } from "../../problem/find-systems.ts";
import {
  readAnswerFile,
  readDefinitionFile,
  readStatementFile,
} from "../../problem/read-definition-file.ts";
import { Source, type System } from "../../problem/system.ts";
import { findScenarioMistakes } from "./find-scenario-mistakes.ts";
import { findUncomputable } from "./find-uncomputable.ts";
import { parseSystem, type PlacedProblem } from "./parse-system.ts";
import { KataError } from "../../../model/kata-error.ts";
import { withSoleReaderLimits } from "../../problem/sole-reader-limits.ts";

/** The contents of `answer.md` and `task.md`, which are merged into a definition. */
type Texts = Pick<DesignTask, "answer" | "statement">;

/** @throws KataError `definition-invalid`, with one problem per line, or `problem-without-design`. */
export function readSystem(file: string): System {
  const text = new DefinitionText(readDefinitionFile(file));
  // Definitions for the first worksheet format had the paths of a flowchart in place of a design.
  if (isRecord(text.value) && "flows" in text.value && !("design" in text.value))
    throw new KataError("problem-without-design", { slug: basename(file, ".json"), file });
  const read = checkDefinition(file, text);
  const problems = Array.isArray(read) ? read : withLines(findUncomputable(read), text);
  if (Array.isArray(read) || problems.length > 0)
    throw invalidFile(basename(file, ".json"), file, problems);
  return read;
}

/** The system that the text defines, or all of its syntax and schema errors. */
export function checkDefinition(file: string, text: DefinitionText): System | DefinitionProblem[] {
  if (text.syntaxProblem !== undefined) return [text.syntaxProblem];
  const read = parseFile(text.value, file);
  return Array.isArray(read) ? withLines(read, text) : read;
}

function withLines(problems: readonly PlacedProblem[], text: DefinitionText): DefinitionProblem[] {
  return problems
    .map(({ place, message }) => ({ line: text.lineOf(place), message }))
    .toSorted((a, b) => a.line - b.line);
}

function parseFile(value: unknown, file: string): System | PlacedProblem[] {
  if (!isRecord(value)) return parseDefinition(value, { answer: "" }, file);
  if (!Source.optional().safeParse(value["source"]).success)
    return [
      { place: ["source"], message: `source: must be one of: ${Source.options.join(", ")}.` },
    ];
  const { $schema: _forEditors, ...definition } = value;
  const statement = readStatementFile(file);
  const texts = { answer: readAnswerFile(file), ...(statement !== undefined && { statement }) };
  return parseDefinition(definition, texts, file);
}

function parseDefinition(written: unknown, texts: Texts, file: string): System | PlacedProblem[] {
  const slug = basename(file, ".json");
  const definition = structuredClone(written);
  if (isRecord(definition)) dropOldKeys(definition);
  const system = parseSystem(withShared(withSource(withTexts(definition, texts))));
  if (Array.isArray(system)) return system;
  const mistakes = findScenarioMistakes(system.design);
  if (mistakes.length > 0) return mistakes;
  if (system.slug === slug)
    return withComputedFigures({ ...system, design: withSoleReaderLimits(system.design) });
  return [{ place: ["slug"], message: `slug is "${system.slug}" but the file is ${slug}.json` }];
}

function withTexts(definition: unknown, texts: Texts): unknown {
  if (!isRecord(definition) || !isRecord(definition["design"])) return definition;
  return { ...definition, design: { ...definition["design"], ...texts } };
}

const SOURCED = [
  "requirements",
  "assumptions",
  "estimates",
  "entities",
  "operations",
  "decisions",
  "bottlenecks",
];

/** Applies the top-level `source` as the default for every part listed in `SOURCED`. */
function withSource(definition: unknown): unknown {
  if (!isRecord(definition)) return definition;
  const { source, ...rest } = definition;
  const parts = SOURCED.flatMap((key): unknown[] => Object.values(rest[key] ?? {}));
  if (source !== undefined) for (const part of parts.filter(isRecord)) part["source"] ??= source;
  return rest;
}

/**
 * Merges in the shared interview. A definition's section has only an ID and whatever differs from
 * the shared section. Shared follow-ups are appended to its own.
 */
function withShared(definition: unknown): unknown {
  const shared = JSON.parse(readFileSync(INTERVIEW_FILE, "utf8")) as {
    sections: SharedSection[];
    rubric: unknown;
  };
  if (!isRecord(definition)) return definition;
  const own = Array.isArray(definition["sections"]) ? definition["sections"].filter(isRecord) : [];
  const sections = shared.sections.map((section) =>
    mergeSection(section, own.find(({ id }) => id === section.id) ?? {}),
  );
  const unknown = own.filter(({ id }) => !shared.sections.some((section) => section.id === id));
  return { rubric: shared.rubric, ...definition, sections: [...sections, ...unknown] };
}

interface SharedSection {
  readonly id: string;
  readonly followUps: readonly { readonly ask: string }[];
}

function mergeSection(shared: SharedSection, own: Record<string, unknown>): object {
  const { followUps = [] } = own;
  // Anything but a list is left for the schema to report.
  if (!Array.isArray(followUps)) return { ...shared, ...own };
  const asked = new Set(followUps.filter(isRecord).map(({ ask }) => ask));
  const added = shared.followUps
    .filter(({ ask }) => !asked.has(ask))
    .map((followUp) => ({ ...followUp, shared: true }));
  return { ...shared, ...own, followUps: [...followUps, ...added] };
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
