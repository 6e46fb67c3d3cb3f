import { loadKata } from "../../../../graders/katas/index.ts";
import { type Kata, KataError } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import { chooseKatas } from "../../dialogues/choose-katas.ts";

/** Loads the katas named by `--katas`. A pack's name expands to its katas, except drafts. */
export async function classKatas(
  ctx: CliContext,
  list: string | undefined,
  command: string,
): Promise<Kata[]> {
  const named = (list ?? "").split(/[\s,]+/).filter((slug) => slug !== "");
  const slugs = named.length === 0 ? [] : await chooseKatas(ctx, { slugs: named });
  const katas = slugs
    .map((slug) => loadKata(ctx, slug))
    .filter(({ slug, manifest }) => manifest.status === "stable" || named.includes(slug));
  if (katas.length > 0) return katas;
  const operand = command === "class setup" ? "gradescope" : "submissions/";
  const example = `${operand} --katas lru-cache,bloom-filter`;
  throw new KataError("missing-argument", { command, what: "--katas", example });
}
