import { cannotWrite, pathFrom, shellWord } from "../../../graders/files/index.ts";
import { readCoachProof } from "../../../graders/katas/index.ts";
import { KataError, type Pack } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import type { Face } from "../face.ts";
import { obtainConsent, saveConsent } from "./consent-store.ts";

/**
 * Accepts a student pack if its fingerprint matches the one that the coach gave out.
 * @throws KataError `bad-option`, `pack-changed` or `cannot-write`
 */
export function acceptFingerprint(ctx: CliContext, pack: Pack, given: string): void {
  const { namespace, root, isForStudents } = pack;
  const digits = (text: string): string => text.toLowerCase().replace(/[\s-]/g, "");
  if (!isForStudents) {
    const why = "only a pack that was built for students has one";
    throw new KataError("bad-option", {
      option: "--fingerprint",
      value: given,
      why,
      command: "pack",
    });
  }
  const { fingerprint } = readCoachProof(pack);
  if (digits(given) !== digits(fingerprint))
    throw new KataError("pack-changed", { namespace, why: `its fingerprint is not ${given}` });
  try {
    saveConsent(ctx, topicOf(fingerprint), root);
  } catch (error) {
    throw cannotWrite("The list of accepted packs", error);
  }
}

/**
 * The coach's proof counts once the student has accepted its fingerprint.
 * @throws KataError `pack-unaccepted` or `pack-changed`
 */
export async function requireAccepted(ctx: CliContext, face: Face, pack: Pack): Promise<void> {
  const { namespace, root } = pack;
  const { fingerprint } = readCoachProof(pack);
  const ask = (): Promise<boolean> => face.confirmFingerprint(pack, fingerprint);
  if (await obtainConsent(ctx, topicOf(fingerprint), root, ask)) return;
  throw new KataError("pack-unaccepted", { namespace, folder: shellWord(pathFrom(ctx.cwd, root)) });
}

function topicOf(fingerprint: string): string {
  return `accepted-packs/${fingerprint}`;
}
