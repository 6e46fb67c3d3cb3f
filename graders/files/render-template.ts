import { readFileSync } from "node:fs";
import { join } from "node:path";
import Handlebars from "handlebars";
import { withLf } from "./line-endings.ts";
import { PACKAGE_ROOT } from "./package-root.ts";

/** Renders a file in templates/. A name that is missing from `data` is an error. */
export function render(template: string, data: Readonly<Record<string, string>>): string {
  const engine = Handlebars.create();
  engine.registerHelper("json", (value: unknown) => JSON.stringify(value));
  // An older clone can have CRLF, and some templates are scripts for bash.
  const source = withLf(readFileSync(join(PACKAGE_ROOT, "templates", template), "utf8"));
  return engine.compile(source, { strict: true, noEscape: true })(data);
}
