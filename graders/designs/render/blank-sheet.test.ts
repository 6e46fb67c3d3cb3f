import { expect, test } from "vitest";
import { renderBlank, renderMarkdown } from "../../worksheets/render-markdown.ts";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { loadSystem } from "../authoring/open/load-system.ts";
import type { Kind } from "../quantity/dimension.ts";
import { findSystems } from "../problem/find-systems.ts";
import { isPractice } from "../problem/key-estimates.ts";
import { createVariant } from "../problem/variant.ts";

const MAIN = ["url-shortener", "whatsapp", "twitter", "netflix", "uber"];
const ALL = [...findSystems(PACKAGE_ROOT).keys()];
const variantOf = (slug: string) => createVariant(loadSystem(PACKAGE_ROOT, slug));

test.for(ALL)("the sheet of %s is short, and has its task before the first blank", (slug) => {
  const variant = variantOf(slug);
  const blank = renderBlank(variant);
  expect(blank.trim().split(/\s+/).length).toBeLessThanOrEqual(MAIN.includes(slug) ? 1200 : 1400);
  const task = blank.slice(0, blank.indexOf("\n## Assumptions"));
  expect(task.match(/(?<=^## ).*/gm)).toEqual([
    "Functional requirements",
    "Non-functional requirements",
    "Out of scope",
    ...(variant.system.design.scenarioSetup ? ["Requests that kata runs"] : []),
    "Load",
    "Data",
  ]);
  for (const id of Object.keys(variant.system.design!.requests))
    expect(task).toContain(` (\`${id}\`) | `);
  expect(task).not.toContain("```");
});

test("hints for drawing, partition keys and estimates for practice come only with --hints", () => {
  const request = { variant: variantOf("uber"), prefix: "decimal", katas: [] } as const;
  const hinted = renderMarkdown({ ...request, audience: "candidate", hints: true });
  for (const words of ["eight neighbors", "driverID", "Optional practice"]) {
    expect(hinted).toContain(words);
    expect(renderBlank(request.variant)).not.toContain(words);
  }
});

const SCALES: Record<string, number> = {
  K: 1e3,
  M: 1e6,
  million: 1e6,
  billion: 1e9,
  trillion: 1e12,
};
const SECONDS: Record<string, number> = {
  ms: 1e-3,
  second: 1,
  minute: 60,
  hour: 3600,
  day: 86_400,
  year: 31_536_000,
};
const BYTES = ["B", "KB", "MB", "GB", "TB", "PB", "EB"];
const FIGURE = new RegExp(
  [
    String.raw`(?<![\w.,=])(\d+(?:,\d{3})*(?:\.\d+)?)(?: ?(K|M|million|billion|trillion)\b)?`,
    String.raw`(?: (${BYTES.join("|")})\b| (ms|second|minute|hour|day|year)s?\b|(%| ?×))?`,
    String.raw`(?:(?: \w+)? (?:an?|per) (second|minute|hour|day)\b|/(s)\b)?(?: \| ([\d.]+)× \|)?`,
  ].join(""),
  "g",
);

/** Finds each number in a text, and each peak implied by a factor. Shares no code with the worksheet renderer. */
function figuresIn(text: string): { written: string; kind: Kind; value: number }[] {
  return [...text.matchAll(FIGURE)].flatMap((match): ReturnType<typeof figuresIn> => {
    const [written, digits = "", scale = "", bytes, time, factor, per, perS, peak] = match;
    const amount = Number(digits.replaceAll(",", "")) * (SCALES[scale] ?? 1);
    const size = amount * 1000 ** Math.max(0, BYTES.indexOf(bytes ?? ""));
    if (factor === "%") return [{ written, kind: "ratio", value: amount / 100 }];
    if (factor !== undefined) return [];
    if (time !== undefined) return [{ written, kind: "duration", value: amount * SECONDS[time]! }];
    if ((per ?? perS) === undefined)
      return [{ written, kind: bytes ? "bytes" : "count", value: size }];
    const value = size / SECONDS[per ?? "second"]!;
    const kind = bytes ? "bandwidth" : "rate";
    return [value, value * Number(peak ?? 1)].map((it) => ({ written, kind, value: it }));
  });
}

test("the reader of figures finds a peak that an average gives away", () => {
  const found = figuresIn("| 3,860 per second | 3× | 1.5 GB in 2 minutes for 4 million.");
  expect(found.map(({ kind, value }) => `${kind} ${value}`)).toEqual([
    "rate 3860",
    "rate 11580",
    "bytes 1500000000",
    "duration 120",
    "count 4000000",
  ]);
});

/** Numbers that match a value by coincidence: the 10 results of a search, and two caches' hit rates. */
const BY_CHANCE: Record<string, string[]> = {
  "search-engine": ["replicas: 10", "replicas: 10", "slowQueries: 80%", "slowQueries: 90%"],
};

test.for(ALL)("no figure on the sheet of %s would earn the points of an estimate", (slug) => {
  const variant = variantOf(slug);
  const { system, results, values } = variant;
  const text = renderBlank(variant).replace(/^---[^]*?\n---|^## Assumptions[^]*?(?=^## )/gm, "");
  const isGiven = (kind: Kind, value: number) =>
    Object.entries(system.assumptions).some(
      ([id, it]) => it.kind === kind && Math.abs(values.get(id)!.value / value - 1) < 0.005,
    );
  const figures = figuresIn(text).filter(({ kind, value }) => !isGiven(kind, value));
  const giveaways = Object.entries(system.estimates)
    .filter(([id, { asked }]) => asked && !isPractice(system, id))
    .flatMap(([id, { kind, tolerance }]) =>
      figures
        .filter((it) => it.kind === kind)
        .filter(
          ({ value }) => Math.abs(Math.log(value / results.get(id)!)) <= Math.log(tolerance.full),
        )
        .map(({ written }) => `${id}: ${written}`),
    );
  expect(figures.length).toBeGreaterThan(5);
  expect(giveaways).toEqual(BY_CHANCE[slug] ?? []);
});
