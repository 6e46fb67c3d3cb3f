import { packageVersion } from "../../../graders/content/catalog/paths.ts";
import type { GradeReport } from "../../../graders/content/model/grade-report.ts";
import { BROWSER } from "../../../graders/content/model/in-browser.ts";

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
