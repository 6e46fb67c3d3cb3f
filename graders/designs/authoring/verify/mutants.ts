import { anyOf, wordList } from "../../../model/any-of.ts";
import { parseMessage, withAttribute, withMessage } from "../../syntax/drawing/step-label.ts";
import { arrowOf, type Edit, EFFECT, oneLineEdits } from "./one-line-edits.ts";

/** A design with one thing deleted, delayed or weakened. */
export interface Mutant extends Omit<Edit, "kind"> {
  readonly kind: Edit["kind"] | "job" | "timer" | "no-timer" | "column" | "index" | "unique";
  /** Which step of the line's transaction is changed. Undefined for the whole line. */
  readonly part?: number;
  /** The attribute that is weakened, the column that is deleted, or the first column of an index. */
  readonly name?: string;
}

/** The factor by which a timer is stretched. */
const STRETCH = 1000;
/** The weakest value of each attribute. */
const WEAKEST: Readonly<Record<string, string>> = {
  key: "none",
  guard: "check",
  route: "any",
  mode: "overwrite",
  state: "done",
  id: "local-counter",
  commit: "separate",
  ttl: "forever",
  browser: "forever",
};
const WEAKER_ACK: Readonly<Record<string, string>> = { after: "before", stored: "none" };
const REORDERINGS: ReadonlySet<Edit["kind"]> = new Set(["no-wait", "early-reply", "split"]);

const STEP_VERBS = wordList("read write delete send call relay deliver push hold work");
const OPERATION = new RegExp(String.raw`^${anyOf(STEP_VERBS)}\b`);
const BLOCK_START = /^\s*(?:loop|opt|alt|par|critical|break|rect)\b/;
const LAST_TEST = /^(.*[:+] update (\w+) set .* where (?:[^()]|\([^()]*\))+) and (\(.*\)|[^()]+)$/;
const BEFORE_NEXT_UPDATE = /(?= \+ update )/;
const STATEMENT = /^(?:insert|update) \w+ set /i;
const TABLE = /^- ([^(]+)\((.*)\)$/;

/** Generates the mutants of a design file, whose tables are written as `- name(column, index (column))`. */
export function mutantsOf(text: string): Mutant[] {
  const lines = text.split(/\r?\n/);
  const reorderings = oneLineEdits(text).filter(({ kind }) => REORDERINGS.has(kind));
  const mutants: Mutant[] = [];
  let section = "";
  for (const [at, line] of lines.entries()) {
    if (line.startsWith("## ")) section = line.slice("## ".length).trim();
    const isJob = section === "Background jobs";
    if (section === "Data model") mutants.push(...tableMutants(lines, at));
    if (section === "Requests" || isJob)
      mutants.push(
        ...reorderings.filter((it) => it.line === at + 1),
        ...stepMutants(lines, at, isJob),
        ...conditionMutants(lines, at),
        ...timerMutants(lines, at, isJob),
      );
  }
  return mutants;
}

/** Deletes each step of a line, and weakens each of its attributes. */
function stepMutants(lines: readonly string[], at: number, isJob: boolean): Mutant[] {
  const written = lines[at] ?? "";
  const arrow = arrowOf(written);
  if (arrow === undefined || arrow.sign === "-->>") return [];
  const { parts, comment } = parseMessage(arrow.label);
  const mutants: Mutant[] = [];
  for (const [part, { words, pairs = [] }] of parts.entries()) {
    const step = `${words === "" ? "the call" : `\`${words}\``} from ${arrow.from} to ${arrow.to}`;
    const rest = withMessage(written, () => ({ comment, parts: parts.toSpliced(part, 1) }));
    if (isJob || OPERATION.test(words) || EFFECT.test(arrow.label)) {
      const edit = replacing(lines, at, parts.length > 1 ? rest : "");
      mutants.push({ ...edit, kind: "drop", part, change: `${step} is deleted` });
    }
    for (const [name, value] of pairs) {
      const weak = name === "ack" ? WEAKER_ACK[value] : WEAKEST[name];
      if (weak === undefined || weak === value) continue;
      // A statement with values says by itself how it writes, and `conditionMutants` weakens that.
      if (STATEMENT.test(arrow.label) && (name === "mode" || name === "guard")) continue;
      const edit = replacing(lines, at, withAttribute(written, part, name, weak));
      const change = `${step} has \`${name}=${weak}\``;
      mutants.push({ ...edit, kind: "attribute", part, name, change });
    }
  }
  return mutants;
}

/** Deletes the last test of each update's condition, which follows the tests that find the row. */
function conditionMutants(lines: readonly string[], at: number): Mutant[] {
  const updates = (lines[at] ?? "").split(BEFORE_NEXT_UPDATE);
  return updates.flatMap((update, place): Mutant | [] => {
    const [, kept, table, test] = LAST_TEST.exec(update) ?? [];
    if (kept === undefined) return [];
    const edit = replacing(lines, at, updates.with(place, kept).join(""));
    const change = `the update of \`${table}\` does not test \`${test}\``;
    return { ...edit, kind: "attribute", name: "guard", change };
  });
}

/** Stretches a `loop every …`. Also deletes the whole job, or in a request only the batching. */
function timerMutants(lines: readonly string[], at: number, isJob: boolean): Mutant[] {
  const written = lines[at] ?? "";
  if (!/^\s*loop every \d/.test(written)) return [];
  const loop = `\`${written.trim()}\` of ${arrowOf(lines[at + 1] ?? "")?.from ?? "a server"}`;
  const stretched = written.replace(/[\d.]+/, (count) => String(Number(count) * STRETCH));
  const end = endOfBlock(lines, at);
  const kept = isJob ? [] : lines.slice(at + 1, end);
  return [
    {
      ...replacing(lines, at, stretched),
      kind: "timer",
      change: `${loop} takes ${STRETCH} times as long`,
    },
    {
      kind: isJob ? "job" : "no-timer",
      line: at + 1,
      change: isJob ? `the job ${loop} is deleted` : `the steps in ${loop} run at once`,
      text: lines.toSpliced(at, end - at + 1, ...kept).join("\n"),
    },
  ];
}

function endOfBlock(lines: readonly string[], start: number): number {
  let depth = 0;
  for (const [offset, line] of lines.slice(start).entries()) {
    if (BLOCK_START.test(line)) depth += 1;
    if (line.trim() === "end") depth -= 1;
    if (depth === 0) return start + offset;
  }
  return start;
}

/** Deletes each column of a table, each index, and each unique constraint. */
function tableMutants(lines: readonly string[], at: number): Mutant[] {
  const [, table, body] = TABLE.exec(lines[at] ?? "") ?? [];
  const items = body?.split(/, (?![^(]*\))/) ?? [];
  const withItems = (kept: readonly string[]): Pick<Mutant, "line" | "text"> =>
    replacing(lines, at, `- ${table}(${kept.join(", ")})`);
  const mutants: Mutant[] = [];
  for (const [place, item] of items.entries()) {
    const [name = "", key] = item.split(" ");
    if (item.startsWith("index (")) {
      const change = `\`${table}\` has no \`${item}\``;
      mutants.push({
        ...withItems(items.toSpliced(place, 1)),
        kind: "index",
        name: item.split(/\W+/)[1] ?? "",
        change,
      });
      continue;
    }
    const others = items.filter((it) => !it.split(/\W+/).includes(name));
    const change = `\`${table}\` has no column \`${name}\``;
    mutants.push({ ...withItems(others), kind: "column", name, change });
    if (key !== "unique" && key !== "index") continue;
    const edit = withItems(items.with(place, name));
    mutants.push({ ...edit, kind: key, name, change: `\`${table}.${name}\` loses \`${key}\`` });
  }
  return mutants;
}

function replacing(
  lines: readonly string[],
  at: number,
  line: string,
): Pick<Mutant, "line" | "text"> {
  return { line: at + 1, text: lines.with(at, line).join("\n") };
}
