/** Screen and print styles for pages with tables. They extend TRACE_CSS. */
export const PAGE_CSS: string = `
:root { --mine: #1f5fa8; --warn: #8a4600; }
@media (prefers-color-scheme: dark) { :root { --mine: #7db4f0; --warn: #f0b072; } }
h2 { border-top: 1px solid var(--line); padding-top: 1rem; } h3 { font-size: 1rem; margin: 1.5rem 0 .25rem; }
.verdict { font-size: 1.1rem; } .score { font-size: 2.25rem; font-weight: 700; line-height: 1.1; margin: .5rem 0; }
.score small { font-size: 1rem; font-weight: 400; color: var(--soft); } figure { margin: 0; }
.doubt { color: var(--warn); } .failure { margin: 1rem 0; } .failure > summary { cursor: pointer; } .failure > summary h3 { display: inline; }
table { border-collapse: collapse; margin: .5rem 0; } caption { text-align: left; color: var(--soft); }
th, td { border-bottom: 1px solid var(--line); padding: .25rem .75rem .25rem 0; text-align: left; vertical-align: top; }
td.number, th.number { text-align: right; font-variant-numeric: tabular-nums; }
code, pre, ol.steps { font-family: ui-monospace, monospace; font-size: 13px; }
ol.steps li, code { overflow-wrap: anywhere; } pre { white-space: pre-wrap; overflow-wrap: anywhere; }
@media print {
  :root { color-scheme: light; --ink: #000; --soft: #333; --line: #999; --bad: #8f1d16; --good: #0d4a1f; --paper: #fff;
    --mine: #14457d; --warn: #6b3600; }
  body { margin: 0; max-width: none; font-size: 11pt; } section, figure, tr, svg { break-inside: avoid; }
  h2, h3 { break-after: avoid; } .scroll { overflow: visible; }
  details::details-content { content-visibility: visible; block-size: auto; } summary { list-style: none; }
}
`;
