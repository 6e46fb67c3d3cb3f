/** The tags at the top of a wrong answer or an alternative. */
export interface SubjectTags {
  /** `@bug`: what it does wrong, one sentence. */
  readonly bug: string | undefined;
  /** `@killedBy`: the properties, or `budget:<id>`, that must catch it. */
  readonly killedBy: readonly string[];
  /** `@design`: how an alternative differs. */
  readonly design: string | undefined;
}

/** A tag's text runs on to the next tag, an empty line or the end of its comment. */
function tagText(source: string, name: string): string | undefined {
  const paragraph = new RegExp(`@${name}\\s+(.+(?:\\r?\\n[ \\t]*(?:\\*|//)[ \\t]+[^@\\s].*)*)`);
  const [text] = paragraph.exec(source)?.[1]?.split("*/") ?? [];
  return text?.replaceAll(/\s*\n\s*(?:\*|\/\/)\s*/g, " ").trim();
}

export function readTags(source: string): SubjectTags {
  const killedBy = [...source.matchAll(/@killedBy\s+([^\n*]+)/g)].flatMap((match) =>
    (match[1] ?? "").split(/[\s,]+/).filter((id) => id !== ""),
  );
  return { bug: tagText(source, "bug"), killedBy, design: tagText(source, "design") };
}
