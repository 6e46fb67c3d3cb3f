/* A walk-through as its author has written it: prose, and changes to one growing design. */

/** A line such as `fails: peak`. */
export interface Directive<Name extends string = DirectiveName> {
  readonly name: Name;
  readonly value: string;
  readonly line: number;
}

/** A fenced block: `steps feed` gives a whole request or job, `diff feed` edits one, and `script` is run. */
export interface StepBlock {
  readonly name: "steps" | "diff" | "script";
  readonly value: string;
  readonly line: number;
  readonly lines: readonly string[];
}

/** Directives added in later releases. They get no typo check, since a similar line in an older pack may be prose. */
export const NEWER_DIRECTIVES = [
  // Only stored files have this line, which is ignored.
  "edition",
  "terms",
  "goal",
  "hint",
  "must-change",
  "what-changes",
  "formula-input",
] as const;

export const DIRECTIVES = [
  ...NEWER_DIRECTIVES,
  "id",
  "set",
  "box",
  "table",
  "answer",
  "policy",
  "ours",
  "drop",
  "show",
  "ask",
  "ask-for",
  "at",
  "fails",
  "rule",
  "result",
  "lesson",
  "kata",
  "interview-part",
] as const;
export type DirectiveName = (typeof DIRECTIVES)[number];

/** The content under one heading. */
export interface ScriptSection<Name extends string = DirectiveName> {
  readonly title: string;
  readonly line: number;
  /** Markdown. In a stage, only the text above `ask:`, or above `at:` if there is no `ask:`. */
  readonly prose: string;
  readonly proseAfterAsk: string;
  readonly entries: readonly (Directive<Name> | StepBlock)[];
  /** The `###` sections below it, which in a stage are its fixes. */
  readonly parts: readonly ScriptSection<Name>[];
}

/** A mistake in the file. */
export interface ScriptProblem {
  readonly line: number;
  readonly message: string;
  /** Whether it is only shown to the author, and does not fail verification. */
  readonly isRemark?: true;
  /** For a remark that is not about an ID: its consequence, or what to do. */
  readonly advice?: string;
}

export type Complain = (line: number, message: string) => void;

export function valuesOf<Name extends string>(
  { entries }: ScriptSection<Name>,
  name: NoInfer<Name> | StepBlock["name"],
): string[] {
  return entries.flatMap((entry) => (entry.name === name ? entry.value : []));
}

/** The line of a section's directive, preferably one with this value, or else of the section's heading. */
export function lineOfDirective<Name extends string>(
  { entries, line }: ScriptSection<Name>,
  name: NoInfer<Name> | StepBlock["name"],
  value?: string,
): number {
  const named = entries.filter((entry) => entry.name === name);
  return (named.find((entry) => entry.value === value) ?? named[0])?.line ?? line;
}

/** The line of the first step or directive of a section that contains a text, if there is one. */
export function lineWith({ entries }: ScriptSection<string>, text: string): number | undefined {
  const lines = entries.flatMap((entry) =>
    "lines" in entry
      ? entry.lines.flatMap((step, at) =>
          !step.startsWith("-") && step.includes(text) ? entry.line + 1 + at : [],
        )
      : entry.value.includes(text)
        ? entry.line
        : [],
  );
  return lines[0];
}

/** Maps a line of the generated worksheet to the section's line that wrote that step or box, or else to its heading. */
export function lineOfSheetLine(section: ScriptSection<string>, written: string): number {
  const [, box] = /^\| (.+?) +\|/.exec(written) ?? [];
  const text = box === undefined ? written.trim() : `${box} [`;
  return (text === "" ? undefined : lineWith(section, text)) ?? section.line;
}
