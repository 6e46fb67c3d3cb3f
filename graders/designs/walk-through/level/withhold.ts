import { valuesSetBy } from "../../model/own-values.ts";
import { parseWorksheet, type Worksheet } from "../../syntax/document/parse-worksheet.ts";
import { attributesOfLine } from "../../syntax/drawing/line-attributes.ts";
import { messageIn, withMessage } from "../../syntax/drawing/step-label.ts";
import { tableName } from "../../resolve/tables/match-entities.ts";
import { nameOfTable } from "../draft.ts";
import type { StageScene } from "../play-script.ts";
import { valuesOf } from "../script.ts";
import type { Withheld } from "./level.ts";

/* Hides parts of the reference tables, steps and API in a level, since they would reveal the fixes of later stages. */

/** Shows the tables that a fix changes in full. Of the others in use, shows the keys and the columns that the design names. */
export function splitTables({ judged, fixes }: StageScene): Withheld["tables"] {
  const { draft, subject, calculation } = judged;
  const { blueprint } = calculation;
  const used = new Set<string>();
  for (const { name } of blueprint.steps) {
    const id = subject.task.data[name]?.entity;
    const entity = subject.system.entities.find((it) => it.id === id);
    used.add(entity === undefined ? name : tableName(entity));
  }
  const runs = subject.task.scenarioSetup !== undefined;
  const named = [
    ...(runs ? blueprint.steps.flatMap(valuesSetBy).map(({ column }) => column) : []),
    ...blueprint.steps.map(({ stated, attributes }) => (stated ?? attributes).column),
    ...blueprint.design.boxes.flatMap(({ shardKey }) => shardKey.split(/\W+/)),
    ...Object.values(subject.task.data).flatMap(({ shardKeys }) => Object.keys(shardKeys)),
  ];
  return [...draft.tables].map(([name, table]) => {
    const isAtStake = fixes.some((fix) => fix.judged.draft.tables.get(name) !== table);
    const isShown = (part: string): boolean =>
      used.has(name) && (isAtStake || / (?:pk|fk)\b/.test(part) || named.includes(partName(part)));
    const parts = partsOf(table);
    return { name, shown: parts.filter(isShown), hidden: parts.filter((it) => !isShown(it)) };
  });
}

/** Hides the IDs of a question's options, which mean nothing to a learner, and `key=none`, which names the fix. */
export function splitSteps({ section, judged }: StageScene): Withheld["steps"] {
  const { draft, subject } = judged;
  const isTaught = ([name]: readonly [string, string]): boolean =>
    subject.task.logic?.[name] !== undefined &&
    valuesOf(section, "fails").includes(`question.${name}`);
  const isShown = ([name, value]: readonly [string, string]): boolean =>
    value !== "none" && subject.task.followUpQuestions[name] === undefined;
  const stepNames = [...draft.diagrams.values()].flat();
  return stepNames.flatMap((written) => {
    if (messageIn(written).parts.every(({ pairs = [] }) => pairs.every(isShown))) return [];
    const shown = withMessage(written, ({ parts, comment }) => ({
      parts: parts.map(({ words, pairs }) => ({
        words,
        pairs: pairs?.some(isShown) ? pairs.filter(isShown) : undefined,
      })),
      comment,
    }));
    // Don't hide anything if the result equals another line, since the two could not be told apart to restore it.
    if (stepNames.includes(shown)) return [];
    if (!messageIn(written).parts.some(({ pairs }) => pairs?.some(isTaught)))
      return [{ shown, written }];
    const diagram = [...draft.diagrams.values()].find((it) => it.includes(written));
    return [{ shown, written, diagram }];
  });
}

/** The labels, as shown, of the steps that hide only that they have no idempotency key. */
export function keylessLabels(steps: Withheld["steps"]): string[] {
  return steps.filter(hidesOnlyKey).map(({ shown }) => shown.replace(/^[^:]*: */, ""));
}

function hidesOnlyKey({ shown, written }: Withheld["steps"][number]): boolean {
  const pairsIn = (line: string): string[] =>
    messageIn(line).parts.flatMap(({ pairs = [] }) => pairs.map((it) => it.join("=")));
  const hidden = pairsIn(written).filter((it) => !pairsIn(shown).includes(it));
  const [first, ...others] = messageIn(written).parts;
  const isOneWrite = others.length === 0 && first?.words.startsWith("write ") === true;
  return isOneWrite && hidden.join() === "key=none";
}

/** Restores the hidden attributes of the steps that the learner has not edited, except for a write's missing key. */
export function withWrittenSteps(sheet: string, withheld: Withheld): string {
  const steps = withheld.steps.filter((it) => !hidesOnlyKey(it));
  const whole = restored(sheet, steps);
  const unindented = whole.replace(/\s*\n\s*/g, "\n");
  const isUnedited = (diagram: readonly string[]): boolean =>
    unindented.includes(["sequenceDiagram", ...diagram, "```"].join("\n"));
  return restored(
    sheet,
    steps.filter(({ diagram }) => diagram === undefined || isUnedited(diagram)),
  );
}

function restored(sheet: string, steps: Withheld["steps"]): string {
  return sheet.replace(/\S.*\S/g, (line) => steps.find((it) => it.shown === line)?.written ?? line);
}

/** Parses a level's worksheet as if the withheld parts were written there. No line moves. */
export function withWithheld(sheet: string, { api, tables }: Withheld): Worksheet {
  const worksheet = parseWorksheet(sheet);
  const slots = new Map(worksheet.slots);
  const [model, operations] = [slots.get("dataModel"), slots.get("api")];
  const lines = model?.body.split("\n") ?? [];
  for (const { name, shown, hidden } of tables) {
    const at = lines.findIndex((line) => nameOfTable(line.replace(/^- /, "")) === name);
    // Add nothing to a table that the learner has added, or that has no hidden parts.
    if (at !== -1 && (shown.length === 0 || hidden.length === 0)) continue;
    const own = at === -1 ? shown : partsOf(lines[at] ?? "");
    const added = hidden.filter((part) => !own.map(partName).includes(partName(part)));
    lines[at === -1 ? lines.length : at] = `- ${name}(${[...own, ...added].join(", ")})`;
  }
  if (model) slots.set("dataModel", { ...model, body: lines.join("\n") });
  if (operations) slots.set("api", { ...operations, body: withNamedKeys(api, sheet) });
  return { ...worksheet, slots };
}

/**
 * Adds each idempotency key that a step names to the API's POST and PUT inputs, since the learner cannot edit the
 * API.
 */
function withNamedKeys(api: string, sheet: string): string {
  const keys = sheet
    .split("\n")
    .flatMap(attributesOfLine)
    .filter(({ name, value }) => name === "key" && value.startsWith("by:"));
  const inputs = keys.map(({ value }) => `${value.slice("by:".length)}, `).join("");
  return api.replace(/\b(?:POST|PUT) \S+ \{/g, `$&${inputs}`);
}

/** A table's columns, and its clauses such as `index (a, b)`. */
function partsOf(table: string): string[] {
  const [, list = ""] = /\((.*)\)/.exec(table) ?? [];
  return list.split(/, *(?![^(]*\))/);
}

function partName(part: string): string {
  return part.includes("(") ? part : part.replace(/ .*/, "");
}
