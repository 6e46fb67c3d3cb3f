import { writeFileSync } from "node:fs";
import { build } from "rolldown";
import { PAGE_SCRIPT, PAGE_STYLE } from "../../terminal/commands/design/page/page-assets.ts";
import { BOARD_LIBRARY_STYLE, FOR_BROWSERS, joinStyles } from "./browser-bundle.ts";
import { licenseNotices } from "./bundled-packages.ts";

/*
 * Build step: bundles a worksheet's page with the grader, so that users need not install React.
 * Every page embeds the script, so the notices go into the script itself.
 */

const { output } = await build({
  ...FOR_BROWSERS,
  input: "cli/app/single-file/main.tsx",
  write: false,
  output: { minify: true, codeSplitting: false, comments: false },
});
const [{ code, imports }] = output;
if (imports.length > 0) throw new Error(`the page would need ${imports.join(", ")}`);

const notices = withSharedTerms(licenseNotices(output)).replaceAll("*/", "* /");
// In a script element, these two change how the HTML is parsed. They occur only in literals.
const inlined = code.replace(/<(?=!--|\/script)/gi, String.raw`\x3c`);
writeFileSync(
  PAGE_SCRIPT,
  withUnixLines(`/*! Includes these packages.\n\n${notices}\n*/\n${inlined}`),
);

const style = joinStyles(BOARD_LIBRARY_STYLE, "cli/app/controls", "cli/app/whiteboard");
// Every page embeds it too, so its comments and indentation are left out.
writeFileSync(PAGE_STYLE, withUnixLines(style).replace(/\/\*[^]*?\*\/|^\s+/gm, ""));

/** Most packages have the same terms. Each keeps its copyright, and the terms are printed once, at the end. */
function withSharedTerms(notices: readonly string[]): string {
  const terms = new Map<string, number>();
  const packages = notices.map((notice) => {
    const at = notice.search(/^Permission (?:is hereby granted|to use)/m);
    if (at === -1) return notice;
    const text = notice.slice(at).replace(/\s+/g, " ");
    terms.set(text, terms.get(text) ?? terms.size + 1);
    return `${notice.slice(0, at)}Under terms ${terms.get(text)}, below.`;
  });
  return [...packages, ...[...terms].map(([text, number]) => `Terms ${number}: ${text}`)].join(
    "\n\n",
  );
}

/** A browser does the same before it compares the hashes of the page's policy. */
function withUnixLines(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}
