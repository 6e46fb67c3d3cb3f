import { readFileSync } from "node:fs";
import { join } from "node:path";
import Handlebars from "handlebars";
import { PACKAGE_ROOT } from "../../graders/index.ts";

/** Fills a template of templates/ that is a page: everything in `data` is escaped. */
export function renderPage(template: string, data: object): string {
  const source = readFileSync(join(PACKAGE_ROOT, "templates", template), "utf8");
  return Handlebars.create().compile(source)(data);
}
