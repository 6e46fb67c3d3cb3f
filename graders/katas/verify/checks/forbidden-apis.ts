import type { Finding } from "../../../model/finding.ts";
import { isStaticCheckEnabled } from "../../grading/run/sandbox.ts";
import { FOR_EXAMPLES, staticCheck, staticCheckSpec } from "../../grading/run/static-check.ts";
import { allSubjects, type KataWithWrongs } from "../evidence.ts";

/**
 * A pack's code has no access to the host machine. Nothing runs until this passes. Solutions follow
 * the same rules as attempts; the spec and bench may also use the harness. Built-in katas are linted
 * instead.
 */
export const forbiddenApis = {
  id: "forbidden-apis",
  async find(kata: KataWithWrongs): Promise<Finding[]> {
    if (kata.pack === undefined || !isStaticCheckEnabled()) return [];
    const denials = await Promise.all([
      ...allSubjects(kata).map(({ file }) => staticCheck(file)),
      staticCheckSpec(kata.paths, "spec"),
      staticCheckSpec(kata.paths, "bench"),
      staticCheck(kata.paths.examples, FOR_EXAMPLES).then((uses) =>
        uses.filter(({ file }) => file !== kata.stub.file),
      ),
    ]);
    return denials.flat().map(({ file, line, what, instead }) => ({
      check: "forbidden-apis",
      file,
      line,
      message: `${what} is not allowed in a pack, whose code runs on other people's machines`,
      fix: `Instead: ${instead}.`,
    }));
  },
};
