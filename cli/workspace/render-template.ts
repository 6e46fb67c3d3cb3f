import { readFileSync } from "node:fs";
import { join } from "node:path";
import Handlebars from "handlebars";
import { PACKAGE_ROOT, withLf } from "../../graders/index.ts";

/** Fills a template of templates/. A name that is missing from `data` is an error. */
export function render(template: string, data: Readonly<Record<string, string>>): string {
  const engine = Handlebars.create();
  engine.registerHelper("json", (value: unknown) => JSON.stringify(value));
  // An older clone can have CRLF, and some templates are scripts for bash.
  const source = withLf(readFileSync(join(PACKAGE_ROOT, "templates", template), "utf8"));
  return engine.compile(source, { strict: true, noEscape: true })(data);
}
