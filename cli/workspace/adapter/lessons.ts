import { z } from "zod";
import type { LessonsApi } from "../api/lessons.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

export function localLessons(ctx: LocalContext): LessonsApi {
  return {
    list: async () => (await import("./reading/list-lessons.ts")).listLessons(ctx),
    read: checked(z.object({ name: z.string() }), async ({ name }) =>
      (await import("./reading/read-lessons.ts")).readWholeLesson(ctx, name),
    ),
    listTechnologies: async () =>
      (await import("./reading/list-lessons.ts")).listTechnologies(ctx.root),
    readTechnology: checked(z.object({ name: z.string() }), async ({ name }) =>
      (await import("./reading/read-technologies.ts")).readWholeTechnology(ctx, name),
    ),
  };
}
