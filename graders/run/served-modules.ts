import { canonicalPath, withSlashes } from "../catalog/canonical-path.ts";
import { PACKAGE_ROOT } from "../catalog/paths.ts";

/** Node loads harness and kit itself: vite would transform them each time, and slow every call in them. */
const NATIVE = "/dist/graders/(harness|kit|model)/";
/** Except what leads to the import of a subject, which is TypeScript and must pass the fence. */
const THROUGH_VITE = "/dist/graders/(harness/(index|define-spec)\\.js|(?!harness|kit|model))";

/** Which modules vite serves and which Node loads. Any of them may lie below node_modules. */
export function servedModules(folders: readonly string[]): {
  inline: RegExp[];
  external: RegExp[];
} {
  return {
    inline: [below(PACKAGE_ROOT, THROUGH_VITE), ...folders.map((folder) => below(folder, "/"))],
    external: [below(PACKAGE_ROOT, NATIVE)],
  };
}

function below(folder: string, pattern: string): RegExp {
  const root = withSlashes(canonicalPath(folder)).replace(/[.*+?^${}()|[\]]/g, "\\$&");
  return new RegExp(`^${root}${pattern}`);
}
