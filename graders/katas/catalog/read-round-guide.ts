import { existsSync } from "node:fs";
import { parse } from "yaml";
import { z } from "zod";
import { readInput } from "../../files/read-input.ts";
import { decodeText } from "../../model/decode-text.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import { RoundAnswers, RoundGuide } from "../../model/round-guide.ts";
import { parseStatement, type Statement } from "./statement.ts";

type System = Pick<Kata, "slug" | "paths">;

/** Reads the rules and hints of a scaling round; empty if the file is missing. @throws KataError `content-broken` */
export function readRoundGuide({ slug, paths }: System): RoundGuide {
  return readYaml(slug, paths.roundGuide, RoundGuide);
}

/**
 * Reads a scaling round's answers; empty if the file is missing, as in a student pack. @throws KataError
 * `content-broken`
 */
export function readRoundAnswers({ slug, paths }: System): RoundAnswers {
  return readYaml(slug, paths.roundAnswers, RoundAnswers);
}

export function numberedRules({ rules = "" }: RoundGuide): Statement["rules"] {
  return parseStatement(`## Contract\n${rules}`).rules;
}

function readYaml<Content>(slug: string, file: string, schema: z.ZodType<Content>): Content {
  try {
    const text = existsSync(file) ? decodeText(readInput(file, MAX_BYTES.manifest)) : "";
    return schema.parse(parse(text) ?? {});
  } catch (error) {
    const why = `${file}: ${error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message}`;
    throw new KataError("content-broken", { slug, why }, error);
  }
}
