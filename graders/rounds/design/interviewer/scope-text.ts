import { listOf } from "../probes/spoken-words.ts";
import { scopeRequests } from "../scope-requests.ts";
import type { Session } from "../session.ts";

/** Which requests to draw. It takes nothing out of scope, since an earlier answer may have put it in. */
export function scopeText({ system }: Session): string {
  const core = scopeRequests(system);
  const required: string[] = [];
  const optional: string[] = [];
  for (const [id, { label }] of Object.entries(system.design?.requests ?? {}))
    (core.includes(id) ? required : optional).push(`“${label}”`);
  const text = `Your design must show ${listOf(required)}.`;
  return optional.length === 0 ? text : `${text} If you have time, also draw ${listOf(optional)}.`;
}
