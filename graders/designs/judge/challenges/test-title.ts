import type { DesignTask } from "../../problem/design-parts.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { ChallengeVerdict } from "./challenge-verdict.ts";

/** The title of a test that consists of this claim alone. It replaces a challenge's title that would say more. */
export function testTitleOf({ requests }: DesignTask, claim: Diagnostic): string {
  const { request = "" } = (claim.params ?? {}) as { readonly request?: string };
  const label = `“${requests[request]?.label ?? request}”`;
  switch (claim.rule) {
    case "peak-carried":
      return `${label} at the peak`;
    case "quota-kept":
      return `The calls to ${claim.params.box}`;
    case "latency-met":
      return `The latency of ${label}`;
    case "hot-key-carried":
      return `A hot key in ${claim.params.box}`;
    case "scenario-survived":
      return claim.params.title;
    case "race-guarded":
      return `Two writes race in ${claim.params.box}`;
    case "ids-distinct":
      return `New IDs in ${label}`;
    case "owner-found":
      return `Data in the memory of ${claim.params.box}`;
    case "read-current":
      return `A current read from ${claim.params.box}`;
    case "repeat-harmless":
      return `A repeat of ${label}`;
    case "crash-survived":
      return `A crash during ${label}`;
    case "stored-before-reply":
      return `${label} is stored before the reply`;
    case "push-routed":
      return `The route of a push through ${claim.params.box}`;
    case "deadline-met":
      return `The delay after ${label}`;
    case "copy-fresh":
      return `The age of a copy in ${claim.params.box}`;
    case "copy-invalidated":
      return `The update of a copy in ${claim.params.box}`;
    default:
      return "A request is sent twice";
  }
}

/** Where tests have the same narrower title, adds what each has tested: its step or its data, or else its ID. */
export function withDistinctTitles(verdicts: readonly ChallengeVerdict[]): ChallengeVerdict[] {
  return verdicts.map((verdict) => {
    const { id, testTitle } = verdict;
    const others = verdicts.filter((it) => it !== verdict && it.testTitle === testTitle);
    if (testTitle === undefined || others.length === 0) return verdict;
    const own = testedPartOf(verdict);
    const part = others.some((it) => testedPartOf(it) === own) ? id : own;
    return { ...verdict, testTitle: `${testTitle} (${part})` };
  });
}

function testedPartOf({ id, tried }: ChallengeVerdict): string {
  const { step, data } = (tried?.[0]?.params ?? {}) as Readonly<Record<string, unknown>>;
  const part = step ?? data;
  return typeof part === "string" ? part : id;
}
