const SECTION =
  /^(my |our |your |the |high.level |system )*(requirements|assumptions|estimates|data model|api|design|boxes|requests|background jobs|questions|decisions|bottlenecks)(?::| \(.*\))?$/i;
/** These may be nested in the section before them. Any other nested heading is the writer's note. */
const NESTED = /^(?:api>design|(?:api|design)>boxes|boxes>requests|(?:requests|.*jobs)>questions)$/;
/** How we head a request or a question. */
const ITEM = /^`\w+`: [A-Z]/;

interface Heading {
  readonly level: number;
  readonly isUnderlined: boolean;
  /** Without its number and emphasis. */
  readonly title: string;
  /** The section that it names, or "". Of several for one section, those of the lowest rank start it. */
  readonly name: string;
  readonly rank: number;
}

export function readHeading(text: string, below: string = ""): Heading | undefined {
  const [marks = "", hashes] = /^ {0,3}(#{1,6})/.exec(text) ?? [];
  const isUnderlined = hashes === undefined;
  if (isUnderlined && !(/^(?:=+|[-–—]+)\s*$/.test(below) && /^[^|]+$/.test(text))) return undefined;
  const level = hashes?.length ?? (below.startsWith("=") ? 1 : 2);
  const plain = text.slice(marks.length).replace(/[*\\]|\b_+|(?<!_)_+\b/g, "");
  const spaced = plain.replace(/\s+/g, " ").trim();
  const title = spaced.replace(/^[^\p{L}`]+|^(?:[IVX]+|[A-Z])[.)] | #+$| \{#[\w-]+\}$/gu, "");
  const [, prefix, name = ""] = SECTION.exec(title) ?? [];
  const rank = text.trimEnd() === `## ${name}` ? 0 : level + (prefix === undefined ? 0 : 0.5);
  return { level, isUnderlined, title: title || spaced, name, rank };
}

/** Rewrites headings line for line as we write them: `##` for a section, `###` for an item in it. */
export function tidyHeadings(lines: readonly string[]): string[] {
  const headings = lines.map((text, at) => readHeading(text, lines[at + 1]));
  const worstFirst = headings.flatMap((it) => it ?? []).toSorted((a, b) => b.rank - a.rank);
  const bestRanks = new Map(worstFirst.map(({ name, rank }) => [name.toLowerCase(), rank]));
  const tidy = [...lines];
  let open = { id: "", level: Infinity, isUnderlined: false, itemLevel: Infinity };
  for (const [at, heading] of headings.entries()) {
    if (heading === undefined) continue;
    const { level, isUnderlined, title, name, rank } = heading;
    const id = name.toLowerCase();
    // In lowercase, a nested heading is the ID of a request.
    const fits =
      level <= Math.max(2, open.level) || (id !== name && NESTED.test(`${open.id}>${id}`));
    const isShallowest = level > Math.max(2, open.level) && level <= open.itemLevel;
    // Many sheets have no jobs, so a note elsewhere would have no rival for that name.
    const isStray = rank > 0 && id === "background jobs" && !/requests|questions/.test(open.id);
    if (id !== "" && fits && !isStray && rank === bestRanks.get(id)) {
      open = { id, level, isUnderlined, itemLevel: Infinity };
      tidy[at] = `## ${name}`;
    } else if (/requests|questions/.test(open.id) && (isShallowest || ITEM.test(title))) {
      open.itemLevel = Math.max(3, Math.min(level, open.itemLevel));
      tidy[at] = `### ${title}`;
    } else if (id === "" && level === open.level && isUnderlined === open.isUnderlined) {
      // `#1 is the cache` is no heading.
      if (!/^ *#+[^#\s]/.test(lines[at] ?? ""))
        tidy[at] = `## ${lines[at]?.replace(/^ *#+\s*/, "")}`;
    } else continue;
    if (isUnderlined) tidy[at + 1] = "";
  }
  return tidy;
}
