import { type ExitCode, KataError } from "../../../../graders/model/index.ts";

/** `kata class` does nothing by itself. */
export function run(): Promise<ExitCode> {
  throw new KataError("missing-argument", {
    command: "class",
    what: "one of grade, report and setup",
    example: "grade submissions/ --katas lru-cache --out results/",
  });
}
