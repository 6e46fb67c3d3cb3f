import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { renderBlank } from "../../../../graders/worksheets/render-markdown.ts";
import { type Play, playScript } from "../../../../graders/designs/walk-through/play-script.ts";
import { presentPlay } from "../../../../graders/designs/walk-through/present-play.ts";
import {
  SCAFFOLD_WALK_THROUGH,
  scaffoldSystem,
} from "../../../../graders/fixtures/scaffold-system.ts";
import { stageMarkdown, walkThroughMarkdown } from "./walk-through-text.ts";

const system = scaffoldSystem();
const script = readFileSync(SCAFFOLD_WALK_THROUGH, "utf8");
const walkThrough = presentPlay(playScript(script, system, system.design!, renderBlank) as Play);

test("a stage shows no load before its question, and then the finding and each fix's outcome", () => {
  const [before, after] = stageMarkdown(walkThrough.stages[1]!, 2).split("**Predict:**");
  expect(before).toContain("| Notes DB | sql | 3 |\n");
  expect(before).not.toMatch(/\d%|\d ms/);
  // 91.25 TB of notes, on disks of 70 TB.
  expect(after).toMatch(/Answer:\*\* Notes DB[^]*is 130% full[^]*\*\*Fails\*\*/);
  expect(after).toContain("**Works, and we keep it**");
});

test("the whole text has every stage, with arrows in place of Mermaid", () => {
  const text = walkThroughMarkdown(walkThrough);
  expect(text.match(/^## \d\. /gm)).toHaveLength(4);
  expect(text).toContain("+  Kafka ~> Indexer: deliver");
  expect(text).not.toMatch(/->>|\{\{/);
});
