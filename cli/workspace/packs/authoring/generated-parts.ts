import {
  type CatalogEntry,
  type DeclaredLoadTest,
  type DeclaredBudget,
  ERRORS,
  formatMeasure,
} from "../../../../graders/model/index.ts";

const LINE = /\S.{0,104}(?= |$)/g;
const INTERFACE_BLOCK = /(## Interface\n(?:(?!\n## )[\s\S])*?```ts\n)([\s\S]*?)```/;

/**
 * Replaces the text between `<!-- name:begin … -->` and `<!-- name:end -->`.
 * @throws Error when the markers are missing
 */
export function replacePart(markdown: string, name: string, body: string): string {
  const part = new RegExp(`(<!-- ${name}:begin[^>]*-->)[\\s\\S]*?(<!-- ${name}:end -->)`);
  if (!part.test(markdown))
    throw new Error(`the markers ${name}:begin and ${name}:end are missing`);
  return markdown.replace(part, (_, begin: string, end: string) => `${begin}\n\n${body}\n\n${end}`);
}

/** The code that `replaceInterface` would replace. */
export function interfaceBlockOf(statement: string): string | undefined {
  return INTERFACE_BLOCK.exec(statement)?.[2];
}

/** Replaces the first TypeScript block under `## Interface` with the stub, or adds one. */
export function replaceInterface(statement: string, stub: string): string {
  if (!INTERFACE_BLOCK.test(statement)) {
    return statement.replace(
      "## Interface\n",
      (heading) => `${heading}\n\`\`\`ts\n${stub}\`\`\`\n`,
    );
  }
  return statement.replace(INTERFACE_BLOCK, (_, before: string) => `${before}${stub}\`\`\``);
}

/** The katas of one chapter, in the recommended order. */
export function chapterTable(entries: readonly CatalogEntry[]): string {
  const rows = inOrder(entries).map(({ slug, title, level, minutes }) => [
    `[${slug}](${slug}/README.md)`,
    title,
    level,
    String(minutes),
  ]);
  return markdownTable(["kata", "what you build", "difficulty", "minutes"], rows);
}

/** Every kata, chapter by chapter. */
export function catalogTable(entries: readonly CatalogEntry[], katasDir = "katas"): string {
  const chapters = [...new Set(entries.map(({ chapter }) => chapter))].sort();
  const pythonColumn = entries.some(({ python }) => python) ? ["Python"] : [];
  const rows = chapters.flatMap((chapter) =>
    inOrder(entries.filter((entry) => entry.chapter === chapter)).map(
      ({ slug, title, level, python, minutes }) => [
        `[${chapter}](${katasDir}/${chapter}/README.md)`,
        `[${slug}](${katasDir}/${chapter}/${slug}/README.md)`,
        title,
        level,
        ...pythonColumn.map(() => (python === true ? "yes" : "")),
        String(minutes),
      ],
    ),
  );
  return markdownTable(
    ["chapter", "kata", "what you build", "difficulty", ...pythonColumn, "minutes"],
    rows,
  );
}

/** The limits of a kata. Growth is given as a factor over the whole range, not as an exponent. */
export function budgetTable(budgets: readonly DeclaredBudget[]): string {
  const rows = budgets.map((budget) => {
    const what = budget.what.replaceAll("|", "\\|");
    if (budget.kind === "memory")
      return [`Memory: ${what}`, `${formatNumber(budget.maxBytes, 3)} bytes`];
    if (budget.kind === "time") return [`Time: ${what}`, `${budget.maxRatio}× reference`];
    if (budget.kind === "count") return [`Count: ${what}`, `${budget.maxRatio}× reference`];
    const [min, max] = [Math.min(...budget.sizes), Math.max(...budget.sizes)];
    const factor = formatNumber((max / min) ** budget.maxExcess);
    return [`Growth: ${what} (${formatNumber(min)}–${formatNumber(max)})`, `${factor}× reference`];
  });
  return markdownTable(["measured", "limit"], rows);
}

/**
 * A service kata's load tests with their limits. It is a list rather than a table, so that a level's statement can
 * show only its own items.
 */
export function loadTestList(loadTests: ReadonlyMap<string, DeclaredLoadTest>): string {
  const items = [...loadTests].map(([id, { story, limits }]) => {
    const texts = limits.map(({ label, limit, unit }) => `${label} ${formatMeasure(limit, unit)}`);
    const lines = [`- **${id}.** ${story}`, `Limits: ${texts.join(", ")}.`].flatMap(
      (text) => text.match(LINE) ?? [],
    );
    return lines.join("\n  ");
  });
  return items.join("\n");
}

function formatNumber(value: number, digits = 1): string {
  return value.toLocaleString("en-US", { maximumFractionDigits: digits });
}

/** Every error that a user can see, sorted by exit code. */
export function errorTable(): string {
  const rows = Object.entries(ERRORS)
    .toSorted(([a, one], [b, two]) => one.exit - two.exit || (a < b ? -1 : 1))
    .map(([code, { exit, title }]) => [`\`${code}\``, title, String(exit)]);
  return markdownTable(["error", "message", "exit code"], rows);
}

/** A Markdown table as prettier lays it out; the last column holds numbers. */
export function markdownTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const widths = head.map((name, at) =>
    Math.max(name.length, ...rows.map((row) => row[at]?.length ?? 0)),
  );
  const last = head.length - 1;
  const line = (cells: readonly string[]): string => {
    const padded = cells.map((cell, at) =>
      at === last ? cell.padStart(widths[at] ?? 0) : cell.padEnd(widths[at] ?? 0),
    );
    return `| ${padded.join(" | ")} |`;
  };
  const rule = widths.map((width, at) =>
    at === last ? `${"-".repeat(width - 1)}:` : "-".repeat(width),
  );
  return [line(head), line(rule), ...rows.map(line)].join("\n");
}

/** Sorts by difficulty, but never puts a kata before its prerequisites. */
function inOrder(entries: readonly CatalogEntry[]): CatalogEntry[] {
  const waiting = [...entries].sort(
    (a, b) => a.difficulty - b.difficulty || (a.slug < b.slug ? -1 : 1),
  );
  const ordered: CatalogEntry[] = [];
  while (waiting.length > 0) {
    const isReady = ({ prerequisites }: CatalogEntry): boolean =>
      !waiting.some(({ slug }) => prerequisites.includes(slug));
    const next = Math.max(0, waiting.findIndex(isReady));
    ordered.push(...waiting.splice(next, 1));
  }
  return ordered;
}
