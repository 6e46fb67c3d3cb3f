/** Light and dark styles for the pages that templates render. Nothing relies on color alone. */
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
`;
