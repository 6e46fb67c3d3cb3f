import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { Marked, type Tokens } from "marked";
import { PACKAGE_ROOT } from "../../../../graders/index.ts";
import { escapeMarkup } from "../../../ui/page/escape-markup.ts";
import { DRAWN_DIAGRAMS } from "../../../ui/markdown/drawn-diagrams.ts";

type Drawn = Readonly<
  Record<string, { readonly svg: string; readonly width: number; readonly height: number }>
>;

/** Below this share of its size a diagram's labels are unreadable, so it scrolls instead. */
const MIN_SCALE = 0.6;
let drawn: Drawn | undefined;

/**
 * A lesson or statement as HTML that needs no other file. A pack's text is not trusted, so its HTML stays text.
 * @param pages the name of the page of each Markdown file that has one
 */
export function pageBody(
  markdown: string,
  file: string,
  pages: ReadonlyMap<string, string>,
): string {
  const marked = new Marked({
    renderer: {
      html: ({ text }) => (text.startsWith("<!--") ? "" : escapeMarkup(text)),
      code: ({ text, lang }) =>
        (lang === "mermaid" ? diagram(text) : undefined) ??
        `<pre tabindex="0"><code>${escapeMarkup(text)}</code></pre>`,
      image: picture,
      heading({ tokens, depth, text }) {
        const id = text
          .toLowerCase()
          .replace(/[^\w -]/g, "")
          .replaceAll(" ", "-");
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>`;
      },
      link({ href, tokens }) {
        const [path = "", anchor = ""] = href.split(/(?=#)/);
        const page = pages.get(resolve(dirname(file), path));
        const target = /^(?:https?:|#)/.test(href) ? href : page && page + anchor;
        const text = this.parser.parseInline(tokens);
        return target === undefined ? text : `<a href="${escapeMarkup(target)}">${text}</a>`;
      },
    },
  });
  return marked
    .parse(markdown, { async: false })
    .replaceAll("<table>", '<div class="scroll" tabindex="0"><table>')
    .replaceAll("</table>", "</table></div>");
}

/** Only our own pictures are read. */
function picture({ href, text }: Tokens.Image): string {
  const file = join(PACKAGE_ROOT, "docs/pictures", basename(href));
  if (!file.endsWith(".svg") || !existsSync(file)) return escapeMarkup(text);
  return `<img alt="${escapeMarkup(text)}" src="${dataUrl(readFileSync(file, "utf8"))}">`;
}

function diagram(source: string): string | undefined {
  drawn ??= JSON.parse(readFileSync(DRAWN_DIAGRAMS, "utf8")) as Drawn;
  const {
    svg,
    width = 0,
    height,
  } = (Object.hasOwn(drawn, source) ? drawn[source] : undefined) ?? {};
  if (svg === undefined) return undefined;
  const size = `width="${width}" height="${height}" style="min-width: ${Math.round(width * MIN_SCALE)}px"`;
  return `<div class="scroll" tabindex="0"><img alt="A diagram, which the next line describes" ${size} src="${dataUrl(svg)}"></div>`;
}

/** An SVG that is shown as an image runs no script and fetches nothing. */
function dataUrl(svg: string): string {
  return `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;
}
