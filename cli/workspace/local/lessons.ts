import { z } from "zod";
import type { LessonsApi } from "../api/lessons.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

const load = (): Promise<typeof import("./read-lessons.ts")> => import("./read-lessons.ts");

export function localLessons(ctx: LocalContext): LessonsApi {
  return {
    list: async () => (await load()).listLessons(ctx.root),
    read: checked(z.object({ name: z.string() }), async ({ name }) =>
      (await load()).readWholeLesson(ctx.root, name),
    ),
    passages: async () => (await load()).readPassages(ctx.root),
  };
}
