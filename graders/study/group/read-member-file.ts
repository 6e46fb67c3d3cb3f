import type { z } from "zod";
import { readInput } from "../../files/read-input.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";

/** The content of a file in a group's folder, or why it cannot be used. */
export function readMemberFile<Content extends object>(
  file: string,
  schema: z.ZodType<Content>,
): Content | string {
  try {
    const json: unknown = JSON.parse(readInput(file, MAX_BYTES.share).toString());
    const { data, error } = schema.safeParse(json);
    if (data !== undefined) return data;
    const issue = error?.issues[0];
    return `${issue?.path.join(".") || "it"}: ${issue?.message ?? "not a member's file"}`;
  } catch (error) {
    return error instanceof SyntaxError ? "it is not JSON" : (error as Error).message;
  }
}
