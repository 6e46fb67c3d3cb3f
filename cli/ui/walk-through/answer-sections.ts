import { Lexer, type MarkedToken, type Tokens } from "marked";
import { headingId } from "../markdown/heading-id.ts";
import type { AppLink, MarkdownDocument } from "../markdown/markdown-document.ts";

/** A page of our answer, to be read after the walk-through. */
export interface AnswerSection {
  /** The last part of its address. */
  readonly id: string;
  readonly title: string;
  readonly document: MarkdownDocument;
}

/**
 * Each page, with the headings of the answer worksheet that it contains. Two entries may share an ID, since no
 * answer has both.
 */
const PAGES: readonly (readonly [id: string, title: string, ...headings: string[]])[] = [
  [
    "requirements",
    "Requirements and estimates",
    "Functional requirements",
    "Non-functional requirements",
    "Out of scope",
    "Requirements",
    "Assumptions",
    "The numbers that matter",
    "Estimates",
  ],
  ["tables", "Tables and API", "Tables and API", "Data model", "API"],
  ["request", "High-level design", "High-level design", "Requests", "Background jobs"],
  ["request", "One request, from start to end", "One request, from start to end"],
  ["challenges", "Challenges", "Challenges"],
  ["decisions", "Decisions", "Decisions"],
  ["deep-dives", "Deep dives", "Deep dives"],
  ["pitfalls", "What breaks next", "What breaks next"],
  ["twists", "Follow-up questions", "Follow-up questions", "Twists"],
  ["pitfalls", "Pitfalls and bottlenecks", "Pitfalls", "Bottlenecks"],
  ["katas", "Katas to build", "Practice the building blocks"],
  ["reading", "Further reading", "Further reading", "Sources"],
];

/** Headings that get no page, because the whiteboard shows them better. */
const ON_THE_BOARD = ["Load", "Data", "Diagram", "Boxes", "Asked at a step", "Questions"];
/** Headings whose diagrams only the board shows. Their text is kept if the answer has a "High-level design". */
const DIAGRAMS = ["Requests", "Background jobs"];

const TWISTS = ["Follow-up questions", "Twists"];

/** Table columns to rename, or to drop if undefined. The worksheet's IDs and formulas are of no use to a reader. */
const COLUMNS = new Map([
  ["id", undefined],
  ["how (optional formula)", undefined],
  ["your answer", "result"],
  ["with numbers", "calculation"],
]);

/** Cuts an answer sheet into pages. A section that a coach has added gets a page of its own. */
export function answerSections(
  sheet: string,
  addressOfKata: (slug: string) => string,
): AnswerSection[] {
  const bodies = new Map<string, MarkedToken[]>();
  let body: MarkedToken[] = [];
  for (const token of Lexer.lex(sheet.replace(/^---\n[^]*?\n---\n/, "")) as MarkedToken[]) {
    if (token.type === "heading" && token.depth === 2)
      bodies.set(token.text, (body = bodies.get(token.text) ?? []));
    else if (token.type !== "html" && token.type !== "space") body.push(token);
  }
  if (!bodies.has("High-level design")) for (const heading of DIAGRAMS) bodies.delete(heading);
  const known = [...ON_THE_BOARD, ...PAGES.flatMap((page) => page.slice(2))];
  const added = [...bodies.keys()]
    .filter((it) => !known.includes(it))
    .map((it) => [`more-${headingId(it)}`, it, it] as const);
  return [...PAGES, ...added].flatMap(([id, title, ...headings]) => {
    const links: AppLink[] = [];
    const linkToKata = (slug: string): string => {
      const address = addressOfKata(slug);
      links.push({ href: address, address });
      return `[${slug}](${address})`;
    };
    const texts = headings.flatMap((heading) => {
      const text = sectionText(heading, bodies.get(heading) ?? [], linkToKata);
      if (text === "") return [];
      if (headings.length === 1 || id === "twists") return text.replace(/^### /gm, "## ");
      return id === "reading" || heading === title ? text : `## ${heading}\n\n${text}`;
    });
    return texts.length === 0 ? [] : { id, title, document: { text: texts.join("\n\n"), links } };
  });
}

type LinkToKata = (slug: string) => string;

function sectionText(
  heading: string,
  tokens: readonly MarkedToken[],
  linkToKata: LinkToKata,
): string {
  if (heading === "Sources") return sourcesLine(tokens);
  const texts = tokens.map((token, at) => {
    // Drop the diagrams, and the paragraph above the first request, which is their legend.
    if (
      DIAGRAMS.includes(heading) &&
      (token.type === "code" || (at === 0 && token.type === "paragraph"))
    )
      return "";
    if (token.type === "code" && at === 0) return slotText(heading, token);
    if (token.type === "table")
      return heading === "Practice the building blocks"
        ? kataList(token, linkToKata)
        : tableText(token);
    return token.raw
      .replace(/^\*\*Optional practice\.\*\*[^]*/, "### More estimates")
      .replace(/^(Why they matter|Notes):\s*$/, "### $1")
      .replace(/^### `\w+`: /, "### ")
      .replace(/^Our choice: /, "> **Our choice:** ")
      .replace(TWISTS.includes(heading) ? /^\*\*(.+?)\*\* / : /^(?!)/, "### $1\n\n");
  });
  return texts
    .filter((it) => it !== "")
    .join("\n\n")
    .trim();
}

/** Converts the plain text of a fill-in field to Markdown, so that it renders as a list. */
function slotText(heading: string, { text, raw }: Tokens.Code): string {
  switch (heading) {
    case "Requirements":
      return text.replace(/^(?!- )(.+):$/gm, "\n### $1\n");
    case "Data model":
    case "API":
      return text.replace(/^- (.*)$/gm, "- `$1`");
    case "Bottlenecks":
      return text;
    case "Decisions":
      // Dropped, because the tables below it say the same.
      return "";
    default:
      return raw;
  }
}

function tableText({ header, rows }: Tokens.Table): string {
  const names = header.map(({ text }) => (COLUMNS.has(text) ? COLUMNS.get(text) : text));
  const line = (cells: readonly (string | undefined)[]): string =>
    `| ${cells.flatMap((it, at) => (names[at] === undefined ? [] : it?.replaceAll("|", "\\|"))).join(" | ")} |`;
  const cells = rows.map((row) => row.map(({ text }) => text));
  return [names, names.map(() => "---"), ...cells].map(line).join("\n");
}

function kataList({ rows }: Tokens.Table, linkToKata: LinkToKata): string {
  const items = rows.map(([kata, covers, command]) => {
    const slug = /^`kata start (\S+)`$/.exec(command?.text ?? "")?.[1];
    return `- ${slug === undefined ? kata?.text : linkToKata(slug)}: ${covers?.text}`;
  });
  return items.join("\n");
}

function sourcesLine(tokens: readonly MarkedToken[]): string {
  const sources = tokens.flatMap((it) => (it.type === "list" ? it.items : [])).map((it) => it.text);
  const remarks = tokens.flatMap((it) => (it.type === "paragraph" ? it.text : []));
  return sources.length === 0 ? "" : [`**Sources:** ${sources.join("; ")}.`, ...remarks].join(" ");
}
