import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { KataError } from "../../model/kata-error.ts";
import { plural } from "../../model/plural.ts";
import {
  type DefinitionProblem,
  DefinitionText,
  type Place,
} from "../definition/definition-text.ts";
import { INTERVIEW_FILE } from "../definition/find-systems.ts";
import {
  readAnswerFile,
  readDefinitionFile,
  readEarlierAnswer,
} from "../definition/read-definition-file.ts";
import { Earlier, System } from "../definition/system.ts";
import { withComputedFigures } from "../figures/definition-figures.ts";
import { restoreEarlier } from "./earlier-versions.ts";

/** @throws KataError `definition-invalid`, with one problem per line. */
export function readSystem(file: string): System {
  const slug = basename(file, ".json");
  const read = checkDefinition(file, new DefinitionText(readDefinitionFile(file)));
  if (!Array.isArray(read)) return read;
  const lines = read.map(({ line, message }) => `\n  ${slug}.json:${line} ${message}`);
  throw new KataError("definition-invalid", {
    slug,
    why: `${read.length} ${plural(read.length, "problem")}${lines.join("")}`,
  });
}

/** The system that the text defines, or all of its syntax and schema errors. */
export function checkDefinition(file: string, text: DefinitionText): System | DefinitionProblem[] {
  if (text.syntaxProblems.length > 0) return text.syntaxProblems;
  const { value } = text;
  if (!isRecord(value)) return parseVersion(value, "", file, text);
  const { $schema: _forEditors, earlier = {}, ...definition } = value;
  const system = parseVersion(definition, readAnswerFile(file), file, text);
  return Array.isArray(system) ? system : withEarlier(system, definition, earlier, file, text);
}

/** Each earlier version is the next one with its differences put back. */
function withEarlier(
  system: System,
  definition: object,
  written: unknown,
  file: string,
  text: DefinitionText,
): System | DefinitionProblem[] {
  const problem = (place: Place, message: string): DefinitionProblem => ({
    line: text.lineOf(place),
    message: `${place.slice(0, 2).join(".")}: ${message}`,
  });
  const { data: versions } = Earlier.safeParse(written);
  if (versions === undefined)
    return [
      problem(["earlier"], "must give, for each version's number, its values by their paths"),
    ];
  const earlier: Record<string, Partial<System>> = {};
  let answer = readAnswerFile(file);
  for (const [version, differences] of Object.entries(versions).toReversed()) {
    const unknown = restoreEarlier(definition, differences);
    if (unknown !== undefined)
      return [problem(["earlier", version, unknown], `there is no "${unknown}"`)];
    answer = readEarlierAnswer(file, version) ?? answer;
    const older = parseVersion(definition, answer, file, text);
    if (Array.isArray(older)) return older.map((it) => problem(["earlier", version], it.message));
    const isChanged = ([name, field]: [string, unknown]): boolean =>
      JSON.stringify(field) !== JSON.stringify(Reflect.get(system, name));
    // A text may have a figure that only a later version can compute.
    earlier[version] = Object.fromEntries(
      Object.entries(withComputedFigures(older, system)).filter(isChanged),
    );
  }
  return Object.keys(earlier).length === 0 ? system : { ...system, earlier };
}

function parseVersion(
  written: unknown,
  answer: string,
  file: string,
  text: DefinitionText,
): System | DefinitionProblem[] {
  const slug = basename(file, ".json");
  const definition = withShared(withSource(withAnswer(written, answer)));
  const parsed = System.safeParse(definition, {
    error: ({ input }) => (input === undefined ? "is missing" : undefined),
  });
  if (!parsed.success) {
    const problems = parsed.error.issues.map((issue) => {
      const place = byIds(definition, issue.path);
      const line = text.lineOf([...place, ...("keys" in issue ? issue.keys : [])]);
      return { line, message: `${place.join(".") || "the definition"}: ${issue.message}` };
    });
    return problems.toSorted((a, b) => a.line - b.line);
  }
  if (parsed.data.slug === slug) return withComputedFigures(parsed.data);
  const message = `slug is "${parsed.data.slug}" but the file is ${slug}.json`;
  return [{ line: text.lineOf(["slug"]), message }];
}

/** `operations.search.http` instead of `operations.4.http`. */
function byIds(value: unknown, [step, ...rest]: Place): Place {
  if (step === undefined) return [];
  const child =
    typeof value === "object" && value !== null ? (Reflect.get(value, step) as unknown) : undefined;
  const id = typeof step === "number" && isRecord(child) ? child["id"] : undefined;
  return [typeof id === "string" ? id : step, ...byIds(child, rest)];
}

function withAnswer(definition: unknown, answer: string): unknown {
  if (!isRecord(definition) || !isRecord(definition["design"])) return definition;
  return { ...definition, design: { ...definition["design"], answer } };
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

/** A top-level `source` is the default for every part. */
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
