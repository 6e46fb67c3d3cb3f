import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { canonicalPath, withSlashes } from "../../../files/canonical-path.ts";

/**
 * Node loads the harness and kit natively. vite would transform them each time and slow every call.
 */
const NATIVE = "/dist/graders/(harness|kit|model)/";
/** Except for the modules that import a subject, which is TypeScript. */
const THROUGH_VITE = "/dist/graders/(harness/(index|define-spec)\\.js|(?!harness|kit|model))";

/** Which modules vite serves and which Node loads. Any of them may be under node_modules. */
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
