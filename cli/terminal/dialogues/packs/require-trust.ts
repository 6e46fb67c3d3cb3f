import { HASHED_LINE_ENDINGS } from "../../../../graders/files/index.ts";
import { packHash } from "../../../../graders/katas/index.ts";
import { KataError, type Pack } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { hasSavedConsent } from "../../../workspace/packs/consent-store.ts";
import { hasConsent } from "../consent.ts";

/**
 * Asks before the code of a pack runs outside the sandbox, and again when the pack has changed.
 * @throws KataError `pack-untrusted`
 */
export async function requireTrust(ctx: CliContext, pack: Pack, command: string): Promise<void> {
  const { namespace, author, root } = pack;
  if (HASHED_LINE_ENDINGS.some((ends) => hasSavedConsent(ctx, topicOf(packHash(pack, ends)))))
    return;
  const question =
    `kata ${command} runs code from the pack ${namespace} (by ${author}) outside the sandbox, with ` +
    "access to your files and network. The pack is new or has changed. Trust it?";
  if (await hasConsent(ctx, topicOf(packHash(pack)), question, root)) return;
  throw new KataError("pack-untrusted", { namespace, command });
}

function topicOf(hash: string): string {
  return `trusted-packs/${hash}`;
}
