import { readFileSync } from "node:fs";
import { join } from "node:path";
import Handlebars from "handlebars";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";

/** A class has hundreds of pages from one template. */
const compiled = new Map<string, (data: object) => string>();

/** Renders an HTML template from templates/. Everything in `data` is escaped. */
export function renderPage(template: string, data: object): string {
  let fill = compiled.get(template);
  if (fill === undefined) {
    const source = readFileSync(join(PACKAGE_ROOT, "templates", template), "utf8");
    fill = Handlebars.create().compile(source);
    compiled.set(template, fill);
  }
  return fill(data);
}
