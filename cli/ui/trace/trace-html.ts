import type { Trace } from "../../../graders/index.ts";
import { escapeMarkup } from "../page/escape-markup.ts";
import { TRACE_CSS } from "../page/trace-css.ts";
import { PAGE_MARK } from "../page/write-page.ts";
import { createStyle } from "../terminal/style.ts";
import { traceMermaid } from "./trace-mermaid.ts";
import { traceSvg } from "./trace-svg.ts";
import { traceText } from "./trace-text.ts";

/** Renders a simulated run as a page. */
export function traceHtml(title: string, trace: Trace): string {
  const heading = `<h1>${escapeMarkup(title)}</h1>`;
  return page(title, ["<main>", heading, traceSection(trace), "</main>"]);
}

function page(title: string, body: readonly string[]): string {
  return [
    "<!doctype html>",
    '<html lang="en">',
    `<head><meta charset="utf-8">${PAGE_MARK}`,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    `<title>${escapeMarkup(title)}</title>`,
    `<style>${TRACE_CSS}</style></head>`,
    "<body>",
    ...body,
    "</body></html>",
    "",
  ].join("\n");
}

/** Renders a run's setup, faults and diagram, followed by text and Mermaid versions. */
export function traceSection(trace: Trace): string {
  const faults = trace.faults.map((fault) => `<li>${escapeMarkup(fault)}</li>`).join("");
  const hidden =
    trace.hidden === 0
      ? ""
      : `<p class="hidden">${trace.hidden} unrelated events are left out.</p>`;
  return [
    `<p>${escapeMarkup(trace.setting)}</p>`,
    faults === "" ? "" : `<ul class="faults">${faults}</ul>`,
    `<div class="scroll" tabindex="0" role="region" aria-label="Space-time diagram">${traceSvg(trace)}</div>`,
    hidden,
    `<details><summary>As text</summary><pre tabindex="0">${escapeMarkup(traceText(trace, createStyle(false), 80))}</pre></details>`,
    `<details><summary>As Mermaid source</summary><pre tabindex="0">${escapeMarkup(traceMermaid(trace))}</pre></details>`,
  ].join("\n");
}
