import { expect, test } from "vitest";
import type { Trace } from "../../../graders/model/trace.ts";
import { createStyle } from "../text/style.ts";
import { foldIdleTimers } from "./fold-idle-timers.ts";
import { traceHtml } from "./trace-html.tsx";
import { traceMermaid } from "./trace-mermaid.ts";
import { traceText } from "./trace-text.ts";

const trace: Trace = {
  setting: "2 nodes, 5 ms a message, seed 7",
  faults: ["n0 crashes right after its 1st send, back 1 ms later", "1st message n1 -> n0 lost"],
  lanes: ["c0", "n0", "n1"],
  rows: [
    { at: 5, lane: "n0", kind: "client", text: "asks put(key a)", from: "c0", sentAt: 0 },
    { at: 6, lane: "n0", kind: "crash", text: "crashes right after this send" },
    { at: 10, lane: "n1", kind: "message", text: "put(key a)", from: "n0", sentAt: 5 },
    { at: 10, lane: "n0", kind: "lost", text: "ack is lost", from: "n1", sentAt: 10 },
    { at: 10, lane: "", kind: "note", text: "… 7 rows are left out here" },
    { at: 12, lane: "n1", kind: "output", text: "outputs stored(key a)" },
  ],
  hidden: 3,
};

test("as text: setting, faults, one event per line", () => {
  expect(traceText(trace, createStyle(false), 80)).toBe(
    [
      "  Cluster    2 nodes, 5 ms a message, seed 7",
      "  Faults     n0 crashes right after its 1st send, back 1 ms later",
      "             1st message n1 -> n0 lost",
      "  Trace   ms",
      "           5  c0 -> n0  asks put(key a)",
      "           6  n0        crashes right after this send",
      "          10  n0 -> n1  put(key a)",
      "          10  n1 -> n0  ack is lost",
      "                        … 7 rows are left out here",
      "          12  n1        outputs stored(key a)",
      "  (3 events are left out)",
    ].join("\n"),
  );
});

test("no line of the text is wider than 80 columns", () => {
  const text = "stores log = ".concat("entry(term 1, value a) ".repeat(12));
  const wide: Trace = { ...trace, rows: [{ at: 3_599_999, lane: "n0", kind: "write", text }] };
  for (const line of traceText(wide, createStyle(false), 80).split("\n")) {
    expect(line.length).toBeLessThanOrEqual(80);
  }
});

test("as Mermaid: syntax characters are escaped, long labels are cut", () => {
  const row = { at: 1, lane: "n1", kind: "message", from: "n0", sentAt: 0 } as const;
  const hostile = { ...trace, rows: [{ ...row, text: 'x; #1 <script> "a": b' }] };
  expect(traceMermaid(hostile).split("\n").at(-1)).toBe(
    '  n0->>n1: 1 ms x#59; #35;1 #lt;script#gt; "a"#58; b',
  );
  const long = { ...trace, rows: [{ ...row, text: "x".repeat(100) }] };
  expect(traceMermaid(long).split(": ").at(-1)).toHaveLength(40);
  expect(traceMermaid(trace)).toContain("  n1-xn0: 10 ms ack is lost");
});

test("as Mermaid: at most 60 lines, the oldest folded", () => {
  const rows = Array.from({ length: 200 }, (_, at) => {
    return { at, lane: "n0", kind: "timer", text: "timer tick" } as const;
  });
  const lines = traceMermaid({ ...trace, rows }).split("\n");
  expect(lines).toHaveLength(60);
  expect(lines[4]).toContain("145 earlier steps are left out");
  expect(lines.at(-1)).toBe("  Note over n0: 199 ms timer tick");
});

test("as a diagram: an arrow in its own row for each message, from sender to receiver", () => {
  const rows = traceHtml("", trace).split("<li class=").slice(1);
  expect(rows.map((row) => /<i class="(.*?)"/.exec(row)?.[1])).toEqual([
    "arrow right",
    "spot",
    "arrow right",
    "arrow left",
    undefined,
    "spot",
  ]);
  expect(rows[3]).toContain("--left:50.00%;--span:33.33%");
});

test("as a page: an attempt's text cannot become markup", () => {
  const text = '"><img src=x onerror=alert(1)>';
  const stored = { name: text, value: text };
  const rows = [{ at: 1, lane: "n0", kind: "write" as const, text, stored, keys: [text] }];
  const page = traceHtml("<b>kata</b>", { ...trace, rows }, text);
  expect(page).not.toContain("<img");
  expect(page).not.toContain("<b>kata");
  expect(page).toContain("&lt;img src=x onerror=alert(1)&gt;");
});

test("timers that do nothing are counted, and one that sends is kept", () => {
  const timers = [1, 2, 3, 4, 5].map((at) => {
    return { at, lane: "n0", kind: "timer", text: "timer retry" } as const;
  });
  const sent = { at: 10, lane: "n1", kind: "message", text: "put", from: "n0", sentAt: 5 } as const;
  const { rows } = foldIdleTimers({ ...trace, rows: [...timers, sent] });
  expect(rows.map(({ text }) => text)).toEqual([
    "4 timers send and store nothing, 1 to 4 ms",
    "timer retry",
    "put",
  ]);
});
