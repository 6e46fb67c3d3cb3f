import { findKata, type KataOnDisk } from "../../../../graders/katas/index.ts";
import {
  beginScaling,
  type OpenMock,
  runScaling,
  type ScalingRuns,
} from "../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../context.ts";
import type { Face } from "../../face.ts";
import { requireProof } from "../../katas/require-proof.ts";

/** Starts a round in which the candidate makes a kata's naive service scale. @throws KataError `no-task`, `too-busy` */
export async function beginScalingRound(
  ctx: CliContext,
  face: Face,
  kata: KataOnDisk,
  plannedMinutes: number,
): Promise<OpenMock> {
  await requireProof(ctx, face, kata);
  return await face.run("measuring-naive-service", (signal) =>
    beginScaling(ctx, kata, plannedMinutes, signal),
  );
}

/** Puts the candidate's saved service under load, and adds that run to the round. */
export async function runLoad(ctx: CliContext, face: Face, mock: OpenMock): Promise<ScalingRuns> {
  await requireProof(ctx, face, await findKata(ctx, mock.task));
  return await face.run("measuring-service", (signal) => runScaling(ctx, mock, signal));
}
