/** Light and dark styles for pages with traces. Nothing relies on color alone. */
export const TRACE_CSS: string = `
:root { color-scheme: light dark; --ink: #1b1f24; --soft: #59636e; --line: #c8d1da; --bad: #b3261e;
  --good: #17692e; --paper: #ffffff; }
@media (prefers-color-scheme: dark) { :root { --ink: #e6edf3; --soft: #9aa5b1; --line: #3d444d;
  --bad: #ff8f85; --good: #6bd68a; --paper: #0d1117; } }
body { font: 15px/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper);
  max-width: 72rem; margin: 2rem auto; padding: 0 1rem; }
h1 { font-size: 1.4rem; } h2 { font-size: 1.15rem; margin-top: 2rem; }
ul.properties { list-style: none; padding: 0; } .held { color: var(--good); } .broken { color: var(--bad); }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .2rem 1rem; } dt { color: var(--soft); }
dd { margin: 0; overflow-wrap: anywhere; } pre { overflow-x: auto; font-size: 13px; }
.scroll { overflow-x: auto; } .hidden, footer { color: var(--soft); font-size: 13px; }
.story { font: 12px/1.35 ui-monospace, monospace; margin-bottom: 1rem; } .story ol { list-style: none; margin: 0; padding: 0; }
.story li, .story .heads { display: grid; grid-template-columns: 6ch minmax(0, 1fr); break-inside: avoid; }
.story .heads { position: sticky; top: 0; z-index: 1; background: var(--paper); border-bottom: 1px solid var(--line); padding: .4rem 0; }
.story .heads div { display: flex; } .story .heads b { flex: 1; min-width: 0; display: flex; justify-content: center; }
.story .time { color: var(--soft); text-align: right; padding-right: 1ch; align-self: end; }
.story li > div { padding: .35rem 0 .15rem; background:
  linear-gradient(90deg, transparent calc(50% - 1px), var(--line) 0 calc(50% + 1px), transparent 0) 0 0 / calc(100% / var(--lanes)) 100%; }
.story p { width: fit-content; margin: 0 0 0 max(0%, min(var(--left), 100% - var(--chars) * 1ch)); overflow-wrap: anywhere; background: var(--paper); }
.story [aria-current] p { background: var(--now); } .story p b { color: var(--soft); font-weight: 400; }
.story i { display: block; position: relative; height: 12px; margin-left: var(--left); width: var(--span); }
.story i::before, .story i::after { content: ""; position: absolute; box-sizing: border-box; }
.story .arrow::before { inset: 5px 2px auto; border-top: 2px solid; } .story .lost .arrow::before { border-top-style: dashed; }
.story .arrow::after { top: 1px; border: 5px solid transparent; }
.story .right::after { right: 0; border-left: 9px solid; border-right: 0; } .story .left::after { left: 0; border-right: 9px solid; border-left: 0; }
.story .spot::after { left: -5px; top: 1px; width: 10px; height: 10px; border: 5px solid; border-radius: 50%; }
.story .write .spot::after { border-radius: 0; } .story .boot .spot::after { border-width: 2px; background: var(--paper); }
.story .lost i::after, .story .crash .spot::after { content: "✕"; top: 0; height: auto; border: 0; font: 700 16px/12px system-ui, sans-serif; }
.story .write { color: var(--good); } .story .fault, .story .lost { color: var(--bad); } .story .timer, .story .gap { color: var(--soft); }
.story .crash p, .story .output p { font-weight: 700; } .story li.gap > div { background: none; text-align: center; padding: .5rem 0; }
`;
