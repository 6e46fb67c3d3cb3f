import { join } from "node:path";
import { warnIfDamaged } from "../../../graders/files/index.ts";
import { findWorkspace, installedSpecs } from "../../../graders/records/index.ts";
import {
  type Claim,
  claimsOf,
  compareMocks,
  compareShares,
  compareWeek,
  dateOf,
  type Gathered,
  type GroupComparison,
  overallStandings,
  refutedUnseen,
  RegradeMemory,
  sameMembers,
  systemTitles,
  withPlacesAsShared,
  withRegrades,
} from "../../../graders/study/index.ts";
import type { CliContext } from "../../context.ts";
import { userStateFolder } from "../user-state.ts";
import type { FrontEnd } from "../front-end.ts";
import { requireProof } from "../katas/require-proof.ts";
import { rankSharedDesigns } from "./rank-shared-designs.ts";

/** A request to regrade the members' code, which never runs without one. */
export interface RegradeRequest {
  readonly frontEnd: FrontEnd;
  readonly signal: AbortSignal;
  /** Whether to also regrade code that has been regraded before. */
  readonly repeats: boolean;
  onStart(claim: Claim, done: number, count: number): void;
}

/**
 * Ranks a group's coding katas, designs and mock interviews. Results of earlier regrades replace the members'
 * self-reported points.
 * @param only the slug of one kata or design problem
 */
export async function compareGroup(
  ctx: CliContext,
  gathered: Gathered,
  { only, regrade }: { readonly only?: string | undefined; readonly regrade?: RegradeRequest } = {},
): Promise<GroupComparison> {
  const shares = gathered.shares.map((share) => ({
    ...share,
    grades: share.grades.filter(({ kata }) => kata === (only ?? kata)),
  }));
  const specs = await installedSpecs(
    ctx,
    shares.flatMap(({ grades }) => grades),
  );
  const asShared = compareShares(shares, specs);
  const claims = claimsOf(asShared.katas, specs);
  // Stores regrades in the user's state folder, since all members may be able to write to the workspace.
  const memory = new RegradeMemory(join(userStateFolder(ctx), "regrades"), specs);
  const outcomes = new Map(claims.map((it) => [it, refutedUnseen(it) ?? memory.recall(it)]));
  if (regrade !== undefined) {
    const { regradeShares } =
      await import("../../../graders/study/group/ranking/regrade-shares.ts");
    const wanted = claims.filter((it) => !(regrade.repeats ? refutedUnseen(it) : outcomes.get(it)));
    await regradeShares(ctx, wanted, {
      signal: regrade.signal,
      prepare: (kata) => requireProof(ctx, regrade.frontEnd, kata, { isForOthers: true }),
      onStart: (claim) => regrade.onStart(claim, wanted.indexOf(claim), wanted.length),
      onRegrade(claim, outcome) {
        outcomes.set(claim, outcome);
        warnIfDamaged(
          ctx,
          () => memory.remember(claim, outcome),
          "This regrade will be forgotten.",
        );
      },
    });
  }
  const regraded = [...outcomes.values()].filter((it) => it !== undefined);
  const measured = shares.map((share) => withRegrades(share, regraded));
  const workspace = findWorkspace(ctx.cwd);
  const { designs, leftOut } = await rankSharedDesigns(workspace, shares, {
    only,
  });
  const mocks = compareMocks(shares, only);
  const week = compareWeek(gathered.shares, dateOf(ctx.now()));
  const systems = week.flatMap((it) => [...it.designs, ...it.walkThroughs, ...it.rounds]);
  for (const {
    standings: [round],
  } of mocks)
    if (round?.format === "design") systems.push(round.kata);
  const tables = {
    ...withPlacesAsShared(compareShares(measured, specs), asShared),
    designs,
    mocks,
  };
  return {
    ...tables,
    overall: only === undefined ? overallStandings(measured, tables) : [],
    week,
    systemTitles: await systemTitles(workspace, systems),
    regraded,
    uncheckedSources: claims.length - regraded.length,
    sameMembers: sameMembers(gathered.shares),
    leftOut: [...gathered.leftOut, ...leftOut],
  };
}
