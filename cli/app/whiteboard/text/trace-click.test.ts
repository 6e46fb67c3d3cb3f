import { expect, test } from "vitest";
import { atVersion } from "../../../../graders/compat/worksheet-versions.ts";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { loadSystem } from "../../../../graders/designs/authoring/open/load-system.ts";

import { findBox, readBoard } from "../../../../graders/designs/sheet/edit/read-board.ts";
import { isGoingBack, meaningsOf, nextCaller, traceCall } from "./trace-click.ts";

const KINDS = {
  C: "client",
  CDN: "cdn",
  API: "service",
  W: "worker",
  Redis: "cache",
  DB: "kv",
  S3: "object",
  Q: "queue",
};

/** The diagram that these clicks make. `DB:read links?` picks from the menu, only on a miss. A menu left open ends it. */
function click(slug: string, request: string, clicks: string, version = Infinity): string[] {
  const rows = Object.entries(KINDS).map((row) => `| ${row.join(" | ")} |`);
  let text = ["## Boxes", ...rows, "## Requests", `### ${request}`, "```", "```"].join("\n");
  const task = atVersion(loadSystem(PACKAGE_ROOT, slug), version).design!;
  let chosen: string | undefined;
  for (const it of clicks.split(", ")) {
    const [name, picked] = it.split(/[:?]/);
    const board = readBoard(text);
    const place = { board, diagram: board.diagrams[0]!, count: board.diagrams[0]!.steps.length };
    const [from, to] = [findBox(board, chosen ?? nextCaller(place)), findBox(board, name)!];
    chosen = from === undefined || isGoingBack(place, from, to) ? name : undefined;
    if (from === undefined || chosen !== undefined) continue;
    const menu = meaningsOf(task, place, { from, to });
    if (picked === undefined && menu.length > 1) return ["menu", ...menu];
    const step = picked ?? menu[0]!;
    expect(menu).toContain(step);
    text = traceCall(text, task, place, { from, to }, { step, isMiss: it.endsWith("?") });
  }
  return text
    .split("```")[1]!
    .trim()
    .split(/\s*\n\s*/)
    .slice(1);
}

test("an arrow with one meaning needs no menu, and a miss is the user's choice", () => {
  const clicks =
    "C, API, Redis:read links, DB:read links?, Redis:write links?, Q, W, API, DB:read links";
  expect(click("url-shortener", "redirect", clicks)).toEqual([
    "C->>API: redirect",
    "API->>Redis: read links",
    "opt miss",
    "API->>DB: read links",
    "API->>Redis: write links",
    "end",
    "API->>Q: send",
    "Q-)W: deliver",
    "API->>DB: read links",
  ]);
});

test.each([
  ["url-shortener", "stats", "C, API, DB", ["read links", "write clicks", "delete links"]],
  ["twitter", "view", "C, CDN:read media, S3", ["read media", "read tweets"]],
  ["url-shortener", "redirect", "C, API, Q, W, Q", ["send", "ack"]],
  ["uber", "listen", "C, API", ["hold", ""]],
  ["live-comments", "watch", "C, API:hold, Q", ["send", ""]],
  ["photo-sharing", "upload", "C, API:, Q, W", ["deliver", "work resize"]],
])("in %s, %s by %s opens a menu", (slug, request, clicks, steps) => {
  expect(click(slug, request, clicks)).toEqual(expect.arrayContaining(["menu", ...steps]));
});

test("a request's name is never taken for an operation", () => {
  expect(click("url-shortener", "hold", "C, API")).toEqual(["C->>API: [] hold"]);
});

test("a sheet of format 2 gets the words that its reader knows", () => {
  expect(click("url-shortener", "shorten", "DB, Q:relay")).toEqual(["DB-)Q: relay"]);
  expect(click("url-shortener", "shorten", "DB, Q:relay", 3)).toEqual(["DB-)Q: outbox"]);
});
