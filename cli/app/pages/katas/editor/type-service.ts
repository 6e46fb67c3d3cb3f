import type { Completion } from "@codemirror/autocomplete";
import type { Diagnostic } from "@codemirror/lint";
import ts from "typescript-6";
import { compilerOptions, isHarmless, STUB_FALLBACK } from "../../../../../graders/model/index.ts";

export interface Question {
  readonly kind: keyof Answers;
  /** The attempt's files, by path. */
  readonly texts: ReadonlyMap<string, string>;
  readonly stub: string;
  readonly path: string;
  readonly at: number;
}

export interface Answers {
  readonly problems: Diagnostic[];
  readonly completions: Completion[];
  readonly hover: { from: number; to: number; text: string } | undefined;
}

/**
 * Answers questions about an attempt by the grader's type rules. TypeScript 6 is the last version that runs in a browser.
 * @param declarations the standard library, the globals and the kit, by path
 */
export function typeService(
  declarations: ReadonlyMap<string, string>,
): (question: Question) => Answers[keyof Answers] {
  let texts: Question["texts"] = new Map();
  const read = (file: string): string | undefined =>
    texts.get(file.slice(1)) ?? declarations.get(file);
  const { options } = ts.convertCompilerOptionsFromJson(
    compilerOptions("/kit/index.d.ts", "/stub.ts"),
    "/",
  );
  const service = ts.createLanguageService({
    getCompilationSettings: () => options,
    getScriptFileNames: () => ["globals.d.ts", ...texts.keys()].map((path) => `/${path}`),
    getScriptVersion: (file) => read(file) ?? "",
    getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(read(file) ?? ""),
    getCurrentDirectory: () => "/",
    getDefaultLibFileName: () => "/lib/lib.d.ts",
    fileExists: (file) => read(file) !== undefined,
    readFile: read,
  });
  return (question) => {
    texts = new Map([
      ...question.texts,
      ["stub.ts", question.stub],
      ["stub-fallback.d.ts", STUB_FALLBACK],
    ]);
    return { problems, completions, hover }[question.kind](
      service,
      `/${question.path}`,
      question.at,
    );
  };
}

function problems(service: ts.LanguageService, file: string): Diagnostic[] {
  const all = [...service.getSyntacticDiagnostics(file), ...service.getSemanticDiagnostics(file)];
  return all.flatMap(({ code, messageText, start = 0, length = 0 }) => {
    const message = ts.flattenDiagnosticMessageText(messageText, "\n");
    if (isHarmless(`TS${code}`, message)) return [];
    return { severity: "error", message, from: start, to: start + length };
  });
}

function completions(service: ts.LanguageService, file: string, at: number): Completion[] {
  const entries = service.getCompletionsAtPosition(file, at, {})?.entries ?? [];
  return entries.map(({ name, kind, sortText }) => ({
    label: name,
    detail: kind,
    sortText: sortText + name,
  }));
}

function hover(service: ts.LanguageService, file: string, at: number): Answers["hover"] {
  const info = service.getQuickInfoAtPosition(file, at);
  if (info === undefined) return undefined;
  const { textSpan, displayParts, documentation } = info;
  const text = [displayParts, documentation].map(ts.displayPartsToString).join("\n\n").trim();
  return { from: textSpan.start, to: ts.textSpanEnd(textSpan), text };
}
