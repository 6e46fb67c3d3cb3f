import { isSolvableIn } from "../../model/language.ts";
import type { PlanItem } from "./plan-item.ts";
import type { Katas } from "./read-achievements.ts";

/** Marks an open step that cannot be done in the user's language. It becomes optional. */
export function fitLanguage(item: PlanItem, katas: Katas): PlanItem {
  if (isPossible(item, katas)) return item;
  return item.extra
    ? { ...item, typeScriptOnly: "noted" }
    : { ...item, typeScriptOnly: "waived", extra: true };
}

export function isPossible({ kind, slug }: PlanItem, { index, language }: Katas): boolean {
  if (language === "typescript") return true;
  const offers = (task: string): boolean =>
    index.some((it) => it.slug === task && isSolvableIn(language, it));
  if (kind === "kata" || kind === "level") return offers(slug);
  if (kind !== "mock") return kind !== "scaling" && kind !== "serve";
  const [format, task] = slug.split("/");
  return task === undefined ? format !== "repair" : offers(task);
}
