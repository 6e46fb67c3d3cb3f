import { cpus } from "node:os";
import { packageVersion } from "../../catalog/paths.ts";
import type { GradeReport } from "../../../model/grade-report.ts";

export function environment(): GradeReport["environment"] {
  const processors = cpus();
  return {
    kata: packageVersion(),
    node: process.version,
    platform: process.platform,
    arch: process.arch,
    cpu: processors[0]?.model ?? "unknown",
    cores: processors.length,
  };
}
