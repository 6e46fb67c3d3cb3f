import type { OpenQuestion } from "../../../design/open-question.ts";
import type { Diagnostic } from "../../../text/diagnostic.ts";
import type { NumberedLine } from "../../../text/numbered-line.ts";
import type { Call } from "../call.ts";
import type { Frame } from "../read-sequence.ts";
import {
  type ParsedMessage,
  parseMessage,
  parseNotation,
  printMessage,
  withMessage,
} from "../step-label.ts";
import { attributesInText, type Tables } from "./attributes-in-text.ts";
import { guessBatch } from "./guess-steps.ts";

const MEANINGS: Readonly<Record<string, string>> = {
  "": "a plain call, which reads and writes no data",
  call: "calls the external provider that the problem names",
  "call other": "calls some other external service",
  "read other": "data that the problem does not list",
  "write other": "data that the problem does not list",
  "delete other": "data that the problem does not list",
  deliver: "takes a message from the queue",
  relay: "passes on committed changes: an outbox or a change stream",
  hold: "keeps the connection open",
};
const LABELS = {
  miss: "only if the cache did not have the data",
  hit: "only if the cache had the data",
  failure: "only after a failure",
  timeout: "only after a timeout",
  rarely: "for at most 1% of the requests",
};

/** Collects questions about ambiguous lines. Each choice rewrites its line, so a line gets at most one question. */
export class Proposals {
  readonly #source: ReadonlyMap<number, string>;
  readonly #byLine = new Map<number, OpenQuestion>();

  constructor(lines: readonly NumberedLine[]) {
    this.#source = new Map(lines.map(({ line, text }) => [line, text]));
  }

  get all(): OpenQuestion[] {
    return [...this.#byLine].toSorted(([a], [b]) => a - b).map(([, it]) => it);
  }

  add(
    line: number,
    question: Diagnostic,
    answers: readonly (readonly [answer: string, meaning: string])[],
    rewrite: (source: string, answer: string) => string,
    kind: OpenQuestion["kind"] = "proposal",
  ): void {
    const choices = [...new Map(answers)].map(([answer, meaning]) => ({
      answer: answer || "[]",
      meaning,
      edits: [{ line, text: rewrite(this.#source.get(line) ?? "", answer) }],
    }));
    if (!this.#byLine.has(line))
      this.#byLine.set(line, { ...question, kind, lines: [line], choices });
  }

  /** Asks which typed step free text means. Each choice keeps the text and its brackets. With `tables`, it keeps its phrases too. */
  addStep(
    call: Call,
    steps: readonly string[],
    { isPhrase }: ParsedMessage,
    tables?: Tables,
  ): void {
    const parse = isPhrase ? parseMessage : parseNotation;
    const { line, from, to, text } = call;
    const [guess = ""] = steps;
    const timer = guessBatch(call, guess.split(" ")[0]);
    const batched = timer && `${guess} in batches ${timer}`;
    this.add(
      line,
      { rule: "confirm-step", params: { from: from.name, to: to.name, text } },
      (batched ? [batched, ...steps] : steps).map((step) => [step, MEANINGS[step] ?? ""]),
      (source, answer) => {
        if (answer !== batched) return withStep(source, answer, parse, tables);
        const [indent] = /^\s*/.exec(source) ?? [""];
        return `${indent}loop ${timer}\n  ${withStep(source, guess, parse, tables)}\n${indent}end`;
      },
    );
  }

  addLabel({ line, keyword, label }: Frame, guess: string): void {
    const others = keyword === "loop" ? [] : Object.entries(LABELS);
    this.add(
      line,
      { rule: "confirm-block", params: { label: label || keyword } },
      [[guess, "on a timer"], ...others, ["", "for every request"]],
      (source, answer) => source.replace(/\w+/, `$& ${answer && `${answer} `}[]`),
    );
  }

  /** Asks about a dotted arrow that responds to no call. An editor may have turned its hyphen into a long dash. */
  addArrow({ line, from, to }: Call): void {
    const hasLongDash = /^[^:]*[–—]>/.test(this.#source.get(line) ?? "");
    const params = { from: from.name, to: to.name, hasLongDash };
    const answers = [
      ["-)", "no, it carries on without waiting"],
      ["->>", "yes, it waits for the reply"],
    ] as const;
    this.add(
      line,
      { rule: "confirm-arrow", params },
      hasLongDash ? answers.toReversed() : answers,
      (source, arrow) => source.replace(/(?:<<)?[-–—]{1,2}>>?/, arrow),
    );
  }

  /** Asks whether a read or a write that is sent to a server uses that server's memory. */
  addMemory({ line, to, text }: Call): void {
    this.add(
      line,
      { rule: "confirm-memory", params: { box: to.name, text } },
      [
        ["yes", "it uses that server's own memory"],
        ["no", "it is only a call to that server"],
      ],
      (source, answer) => {
        const [, indent = "", id = to.name] =
          /^(\s*)[^:]*?[>)][+-]?\s*([^>:][^:]*?)\s*:/.exec(source) ?? [];
        const own = source.replace(/^[^:]*/, () => `${indent}${id}->>${id}`);
        return answer === "yes"
          ? `${source.split(":")[0]}: []\n${own}`
          : source.replace(":", ": []");
      },
    );
  }
}

/** A line with this typed step in front of its English. */
function withStep(line: string, step: string, parse: typeof parseMessage, tables?: Tables): string {
  const change = ({ parts, comment }: ParsedMessage): ParsedMessage => {
    if (step === "")
      return { parts: [{ words: "", pairs: [] }], comment: printMessage({ parts, comment }) };
    const english = parts.map(({ words }) => words).join(" + ");
    const isPrefix =
      english.startsWith(step) && /^(?:$|[ ,:](?!\+))/.test(english.slice(step.length));
    const kept = isPrefix
      ? english.slice(step.length).replace(/^[,:]/, "")
      : english.replace(/^\+.*/, "($&)");
    const typed = step.split(" + ").map((words, at, all) => {
      const own = all.length === parts.length ? parts.slice(at, at + 1) : at === 0 ? parts : [];
      const written = own.flatMap((it) => it.pairs ?? []);
      const naming = parts.find((it) => it.words.split(" ")[1] === words.split(" ")[1]);
      const origin = all.length === parts.length ? own[0] : (naming ?? own[0]);
      const stated = tables && attributesInText(origin?.words ?? "", words, tables);
      const pairs = stated ? [...new Map([...stated, ...written])] : written;
      return { words, pairs: pairs.length > 0 ? pairs : undefined };
    });
    return { parts: typed, comment: `${kept} ${comment}`.trim() };
  };
  return withMessage(line, change, parse);
}
