import { z } from "zod";
import { withSlashes } from "../../../graders/files/index.ts";
import { findKata, type KataOnDisk } from "../../../graders/katas/index.ts";
import { LANGUAGES } from "../../../graders/model/index.ts";
import { inCurrentLanguage, languageFile, preferLanguage } from "../../../graders/records/index.ts";
import type { KatasApi } from "../api/katas.ts";
import { openSolution } from "../katas/open-solution.ts";
import { checked } from "./checked.ts";
import { confined } from "./files/editable-file.ts";
import { refuseLinks } from "./katas/attempt-files.ts";
import type { AttemptRunner } from "./katas/attempt-runner.ts";
import { listKatas } from "./katas/list-katas.ts";
import type { LocalContext } from "./local-context.ts";

const Slug = z.object({ slug: z.string().max(200) });

export function localKatas(ctx: LocalContext): KatasApi {
  let loading: Promise<AttemptRunner> | undefined;
  const runner = (): Promise<AttemptRunner> =>
    (loading ??= import("./katas/attempt-runner.ts").then(
      ({ AttemptRunner }) => new AttemptRunner(ctx),
    ));
  const find = async (slug: string): Promise<KataOnDisk> => {
    const kata = await findKata(ctx, slug);
    refuseLinks(ctx.cwd, kata.slug);
    return kata;
  };
  return {
    list: () => listKatas(ctx),
    read: checked(Slug, async ({ slug }) => {
      const { readKata } = await import("./katas/read-kata.ts");
      return await readKata(ctx, inCurrentLanguage(ctx, await find(slug)));
    }),
    start: checked(
      Slug.extend({ again: z.boolean(), language: z.enum(LANGUAGES).optional() }),
      async ({ slug, ...options }) => (await runner()).start(await find(slug), options),
    ),
    preferLanguage: checked(z.object({ language: z.enum(LANGUAGES) }), ({ language }) => {
      confined(ctx.cwd, withSlashes(languageFile("")));
      preferLanguage(ctx.cwd, language);
    }),
    warmUp: async () => (await runner()).warmUp(),
    runExamples: checked(Slug, async ({ slug }, { signal }) =>
      (await runner()).runExamples(await find(slug), signal),
    ),
    grade: checked(Slug, async ({ slug }, options) =>
      (await runner()).grade(await find(slug), options),
    ),
    takeHint: checked(Slug, async ({ slug }) => {
      const { takeHint } = await import("../katas/take-hint.ts");
      const { onFailure, hints } = takeHint(ctx, inCurrentLanguage(ctx, await find(slug)));
      return { open: hints.map(({ text }) => text), onFailures: onFailure ? [onFailure] : [] };
    }),
    giveUp: checked(Slug, async ({ slug }) =>
      openSolution(ctx, await find(slug), { givesUp: true }),
    ),
    review: checked(Slug, async ({ slug }) => {
      const { readReview } = await import("./katas/read-review.ts");
      return await readReview(ctx, await find(slug));
    }),
  };
}
