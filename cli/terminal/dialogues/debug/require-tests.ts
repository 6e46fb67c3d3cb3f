import { existsSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  cannotWrite,
  createFile,
  isMissingOrEmpty,
  pathFrom,
} from "../../../../graders/files/index.ts";
import { exampleTestsFor } from "../../../../graders/katas/index.ts";
import { KataError } from "../../../../graders/model/index.ts";
import { EXAMPLE_TESTS, TEST_FILE } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import type { OpenAttempt } from "./open-attempt.ts";

/**
 * Writes the example tests if the attempt has none, for example because an older version started
 * it.
 * @throws KataError `no-tests` or `cannot-write`
 */
export async function requireTests(ctx: CliContext, { kata, local }: OpenAttempt): Promise<void> {
  const dir = dirname(local.file);
  const file = join(dir, EXAMPLE_TESTS);
  const isTest = (name: string): boolean =>
    name === EXAMPLE_TESTS ? !isMissingOrEmpty(file) : TEST_FILE.test(name);
  if (readdirSync(dir).some(isTest)) return;
  const shown = pathFrom(ctx.cwd, file);
  if (!existsSync(kata.paths.examples))
    throw new KataError("no-tests", { slug: kata.slug, file: shown });
  const { refreshTsconfig } =
    await import("../../../../graders/records/attempts/editor-settings.ts");
  try {
    createFile(file, exampleTestsFor(kata.paths, `./${local.usualName}`));
    if (existsSync(join(dirname(dir), "tsconfig.json"))) refreshTsconfig(dirname(dir));
  } catch (error) {
    throw cannotWrite(shown, error);
  }
  ctx.stderr.write(`Wrote ${shown}\n`);
}
