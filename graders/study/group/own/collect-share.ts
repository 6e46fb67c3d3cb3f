import type { Context } from "../../../model/context.ts";
import { formatLimit, MAX_BYTES, MAX_COUNT } from "../../../model/input-limits.ts";
import { installedSpecs } from "../../../records/history/installed-specs.ts";
import { mocksOf, readRecords } from "../../../records/history/records.ts";
import { findWorkspace } from "../../../records/workspace.ts";
import { SharedDesign, SharedMock } from "../files/share-details.ts";
import type { Share } from "../files/share.ts";
import { bestGrades } from "./best-grades.ts";
import { type EditedAt, ownDesigns } from "./own-designs.ts";
import { recentWork } from "./recent-work.ts";
import { jsonBytes, withSources } from "./with-sources.ts";

/** What the owner has chosen to share, besides grades and mock interviews. */
export interface ShareChoice {
  readonly withSource: boolean;
  readonly isChosen: (system: string) => boolean;
  /** The previous share. Its designs and code stay shared: updated if the workspace has them, or else unchanged. */
  readonly kept?: OwnWork | undefined;
  readonly editedAt?: EditedAt | undefined;
}

/** A share that has no name or file yet. */
export type OwnWork = Omit<Share, "as" | "file">;

export interface Collected {
  readonly work: OwnWork;
  /** Every design problem that the user has drawn, chosen or not. */
  readonly drawn: readonly string[];
  /** When the newest grade, interview or design was made, in ISO 8601. */
  readonly changedAt: string | undefined;
  /** Whole sentences on what was chosen, but could not be added. */
  readonly omissions: readonly string[];
}

/** The current workspace's work, as its owner would share it. */
export async function collectShare(ctx: Context, choice: ShareChoice): Promise<Collected> {
  const workspace = findWorkspace(ctx.cwd);
  const records = readRecords(ctx);
  const drawn = await ownDesigns(ctx, workspace, choice.editedAt);
  const { designs: keptDesigns = [], grades: keptGrades = [] } = choice.kept ?? {};
  const chosen = drawn.filter(
    ({ system }) => choice.isChosen(system) || keptDesigns.some((it) => it.system === system),
  );
  const lost = keptDesigns.filter(({ system }) => !drawn.some((it) => it.system === system));
  const bare = {
    schemaVersion: 1,
    sharedAt: ctx.now().toISOString(),
    grades: bestGrades(records.all, await installedSpecs(ctx, records.all)),
    mocks: mocksOf(records).flatMap((mock) => SharedMock.safeParse(mock).data ?? []),
    recentWork: recentWork(ctx, workspace, records, chosen),
  } as const;
  const { designs, omissions } = fittingDesigns(
    [...chosen, ...lost],
    MAX_BYTES.share - jsonBytes(bare),
  );
  const maxBytes = MAX_BYTES.share - jsonBytes({ ...bare, designs });
  const { grades, missing } = withSources(bare.grades, records, workspace, {
    maxBytes,
    addsAll: choice.withSource,
    keptGrades,
  });
  return {
    work: { ...bare, grades, designs },
    drawn: drawn.map(({ system }) => system),
    changedAt: [
      ...grades.map(({ gradedAt }) => gradedAt),
      ...mocksOf(records).map(({ at }) => at),
      ...drawn.map(({ editedAt }) => editedAt),
    ]
      .toSorted()
      .at(-1),
    omissions: [
      ...omissions,
      ...missing.map(({ kata, why }) => `Left out the source of ${kata}: ${why}.`),
    ],
  };
}

export function isEmptyWork({
  grades,
  mocks = [],
  designs = [],
  recentWork: work = [],
}: OwnWork): boolean {
  const studied = work.filter(({ kind }) => kind !== "coded");
  return [grades, mocks, designs, studied].every(({ length }) => length === 0);
}

function fittingDesigns(
  chosen: readonly SharedDesign[],
  freeBytes: number,
): { designs: SharedDesign[]; omissions: string[] } {
  const designs: SharedDesign[] = [];
  const omissions: string[] = [];
  for (const { system, sheet } of chosen) {
    const design = SharedDesign.safeParse({ system, sheet }).data;
    if (design === undefined) {
      const most = MAX_COUNT.sharedSheetCharacters.toLocaleString("en");
      omissions.push(`Left out the design of ${system}: it has more than ${most} characters.`);
    } else if (
      designs.length === MAX_COUNT.sharedDesigns ||
      jsonBytes([...designs, design]) > freeBytes
    ) {
      const limit = `${MAX_COUNT.sharedDesigns} designs or ${formatLimit(MAX_BYTES.share)}`;
      omissions.push(`Left out the design of ${system}: a share holds at most ${limit}.`);
    } else designs.push(design);
  }
  return { designs, omissions };
}
