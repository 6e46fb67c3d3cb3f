import {
  declaredLoadTests,
  figuresHash,
  formatManifest,
  meanCost,
  type MeasuredDesign,
  measureDesigns,
} from "../../../../../graders/katas/index.ts";
import {
  type LoadTestReport,
  formatMeasure,
  type Kata,
  type KataManifest,
  shareOfLimit,
  worstMeasure,
} from "../../../../../graders/model/index.ts";
import {
  markdownTable,
  replacePart,
} from "../../../../workspace/packs/authoring/generated-parts.ts";

type Refresh = (page: string) => Promise<string>;

/**
 * Refreshes the measurements of a service kata's solutions: their costs in kata.json, and the table in NOTES.md.
 * Measuring takes a while, so it happens only after the kata or its spec hash has changed.
 */
export function figurePages(kata: Kata): [file: string, refresh: Refresh][] {
  let measured: Promise<MeasuredDesign[]> | undefined;
  const measure = (): Promise<MeasuredDesign[]> =>
    (measured ??= declaredLoadTests(kata).then((loadTests) =>
      measureDesigns(kata, [...loadTests.keys()]),
    ));
  const hash = figuresHash(kata);
  if (kata.manifest.actCosts?.hash === hash) return [];
  const refreshNotes: Refresh = async (page) =>
    page.includes("<!-- designs:begin")
      ? replacePart(page, "designs", designTable(await measure()))
      : page;
  const refreshManifest: Refresh = async (page) => {
    const designs = (await measure())
      .filter(({ isRight }) => isRight)
      .map(({ name, loadTests }) => [
        name,
        Object.fromEntries([...loadTests].map(([id, it]) => [id, it?.cost ?? 0])),
      ]);
    const manifest = JSON.parse(page) as KataManifest;
    return formatManifest({
      ...manifest,
      actCosts: { hash, designs: Object.fromEntries(designs) },
    });
  };
  // The manifest holds the hash, so it is written last: an interrupted run then measures again next time.
  return [
    [kata.paths.notes, refreshNotes],
    [kata.paths.manifest, refreshManifest],
  ];
}

function designTable(designs: readonly MeasuredDesign[]): string {
  const ids = [...(designs[0]?.loadTests.keys() ?? [])];
  const rows = designs.map(({ name, isRight, loadTests }) => {
    const cost = meanCost([...loadTests.values()].map((loadTest) => loadTest?.cost ?? 0));
    return [name, ...[...loadTests.values()].map(cellOf), isRight ? formatMeasure(cost, "$") : ""];
  });
  const legend =
    "Each cell is the share of the act's nearest limit, or in bold what fails it. The cost is per million\n" +
    "requests, as a mean of the acts.";
  return `${markdownTable(["design", ...ids, "cost"], rows)}\n\n${legend}`;
}

function cellOf(loadTest: LoadTestReport | undefined): string {
  if (loadTest === undefined) return "**floods**";
  // Prefers a measure with a number to one that is null ("never"), which usually just follows from that number.
  const worst = worstMeasure(loadTest.measures.filter(({ value }) => value !== null));
  const share = worst === undefined ? 0 : shareOfLimit(worst);
  if (worst !== undefined && share > 1) return `**${formatMeasure(worst.value, worst.unit)}**`;
  if (loadTest.wrongAnswers > 0) return "**wrong**";
  return loadTest.measures.some(({ value }) => value === null)
    ? "**fails**"
    : formatMeasure(100 * share, "%");
}
