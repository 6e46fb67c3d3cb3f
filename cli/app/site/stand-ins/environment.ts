import { packageVersion } from "../../../../graders/katas/catalog/paths.ts";
import type { GradeReport } from "../../../../graders/model/grade-report.ts";
import { BROWSER } from "../../../../graders/model/in-browser.ts";

export function environment(): GradeReport["environment"] {
  return {
    kata: packageVersion(),
    node: BROWSER,
    platform: BROWSER,
    arch: "unknown",
    cpu: "unknown",
    cores: navigator.hardwareConcurrency,
  };
}
