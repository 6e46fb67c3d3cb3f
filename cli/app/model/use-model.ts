import type { ModelStatus } from "../../workspace/api/model/connection.ts";
import { useData } from "../data/use-workspace.ts";

export const MODEL_KEY = ["model"] as const;

/** The user's own model. Null if none is connected, as on the static site. */
export function useModel(): ModelStatus | null {
  return useData(MODEL_KEY, async ({ model }) => (await model?.status()) ?? null);
}
