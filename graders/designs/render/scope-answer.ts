import type { Requirement } from "../definition/system.ts";

const SCOPE_LABELS: Readonly<Record<Requirement["kind"], string>> = {
  functional: "In scope",
  nonFunctional: "Required",
  extended: "Nice to have",
};

/** What an interviewer says when asked about a requirement. */
export function scopeAnswer({ kind, text, target }: Requirement): string {
  return `${SCOPE_LABELS[kind]}: ${text}${target === undefined ? "" : ` Target: ${target}.`}`;
}
