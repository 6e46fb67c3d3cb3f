import {
  DIAGRAM_FORMAT,
  ENGLISH_FORMAT,
  type FrontMatter,
  REPAIRS_FIELD,
  SKIPPED_FIELD,
  TYPED_FORMAT,
  PARTIAL_FIELD,
} from "./slots.ts";
import type { Report } from "./worksheet-problem.ts";

/**
 * Anchored to the start of a word: trying every letter of a long word would take quadratic time.
 */
const PAIR = /(?<![A-Za-z0-9])\d*([A-Za-z][A-Za-z0-9]*)\s*:\s*("[^"\n]*"|'[^'\n]*'|[^,}\n]+)/g;

/** The front matter, and the index of the first line after it. */
export function readFrontMatter(
  lines: readonly string[],
  report: Report,
): { readonly front: FrontMatter | undefined; readonly next: number } {
  const first = lines.findIndex((line) => line.trim() !== "");
  const last = lines.findIndex((line, at) => at > first && line.trim() === "---");
  if (lines[first]?.trim() !== "---" || last === -1) {
    report(1, { rule: "front-matter-missing" });
    return { front: undefined, next: 0 };
  }
  const block = lines.slice(first + 1, last);
  const next = last + 1;
  const field = (name: string): string | undefined =>
    block
      .find((line) => line.startsWith(`${name}:`))
      ?.slice(name.length + 1)
      .trim();
  const format = Number(field("kata-worksheet"));
  const system = field("system");
  const version = Number(field("version"));
  if (format !== DIAGRAM_FORMAT && format !== ENGLISH_FORMAT && format !== TYPED_FORMAT) {
    const params = { current: TYPED_FORMAT, older: [DIAGRAM_FORMAT, ENGLISH_FORMAT] };
    report(first + 1, { rule: "front-matter-unknown-format", params });
    return { front: undefined, next };
  }
  if (system === undefined || system === "" || !Number.isInteger(version)) {
    report(first + 1, { rule: "front-matter-without-system" });
    return { front: undefined, next };
  }
  const written = unquote(field("edition") ?? "1");
  const edition = /^[1-9]\d{0,5}$/.test(written) ? Number(written) : undefined;
  if (edition === undefined)
    report(first + 1, { rule: "edition-unreadable", params: { written } }, "warning");
  const repairs = unquote(field(REPAIRS_FIELD) ?? "");
  const front = {
    format,
    system: unquote(system),
    version,
    ...(edition !== undefined && edition > 1 && { edition }),
    set: readSet(block),
    ...(unquote(field(SKIPPED_FIELD) ?? "") === "estimates" && {
      areEstimatesSkipped: true as const,
    }),
    ...(unquote(field(PARTIAL_FIELD) ?? "") === "true" && { isPartial: true as const }),
    ...(/^[1-9]\d{0,5}$/.test(repairs) && { repairsByKata: Number(repairs) }),
  } as const;
  const isShort = format !== DIAGRAM_FORMAT && field("estimates") !== undefined;
  return { front: isShort ? { ...front, hasKeyEstimates: true } : front, next };
}

/** `set: { a: "1", b: "2" }` on one line or many, or one indented line each. */
function readSet(block: readonly string[]): Record<string, string> {
  const from = block.findIndex((line) => line.startsWith("set:"));
  if (from === -1) return {};
  const rest = block.slice(from + 1);
  const until = rest.findIndex((line) => /^\S/.test(line) && line.trim() !== "}");
  const inside = [
    block[from]?.slice("set:".length),
    ...rest.slice(0, until === -1 ? undefined : until),
  ];
  const pairs = inside.join("\n").matchAll(PAIR);
  return Object.fromEntries([...pairs].map(([, name = "", value = ""]) => [name, unquote(value)]));
}

function unquote(text: string): string {
  return text.trim().replace(/^(["'])(.*)\1$/, "$2");
}
