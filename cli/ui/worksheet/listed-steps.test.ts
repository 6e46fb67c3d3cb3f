import { expect, test } from "vitest";
import { judgeChanged } from "../../../graders/fixtures/design-sheet.ts";
import { createStyle } from "../text/style.ts";
import { listedSteps } from "./listed-steps.ts";
import { sectionText } from "./worksheet-text.ts";

const stats = `sequenceDiagram
  Owner->>Load balancer: []
  Load balancer->>Web servers: []
  Web servers->>Clicks DB: read the shiny clicks // for a chart
  Web servers-->>Owner: numbers`;

test("ignored words stand in grey beside their step, and those of a reply below the steps", () => {
  const verdict = judgeChanged("url-shortener", { requests: { stats } });
  const path = verdict.paths.find(({ request }) => request === "stats")!;
  const listed = listedSteps(path, verdict);
  expect(listed.stepNotes).toEqual(["", "", "ignored: “shiny”", "ignored: “numbers”"]);
  expect(listed.steps[3]).toBe(`line ${path.steps[2]!.line + 1}`);

  const style = createStyle(true);
  const lines = [{ mark: "good", text: "stats", ...listed } as const];
  expect(sectionText({ id: "requests", title: "", lines }, 100, style)).toContain(
    `Clicks DB · ${style.dim("ignored:")} ${style.dim("“shiny”")}`,
  );
});
