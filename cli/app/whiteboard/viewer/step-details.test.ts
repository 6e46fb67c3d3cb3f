import { expect, test } from "vitest";
import { readBoard } from "../../../../graders/designs/index.ts";
import { setDiagramText } from "../../../../graders/editor/index.ts";
import { shortenerSheet } from "../../../../graders/fixtures/round-sheets.ts";
import { detailsOf } from "./step-details.ts";

test("only a step that follows the reply to the client is said to run after it", () => {
  const sheet = shortenerSheet();
  const steps = `sequenceDiagram
    Client->>API: []
    API-->>Client: done
    API->>DB: write links`;
  const text = setDiagramText(sheet, readBoard(sheet).diagrams[0]!.fences[0]!, steps);
  const diagram = readBoard(text).diagrams[0]!;
  expect(diagram.steps.map((step) => detailsOf(diagram, step).timing)).toEqual([
    [],
    [],
    ["after the reply"],
  ]);
});

test("a statement is described by its own values", () => {
  const sheet = shortenerSheet();
  const steps = `sequenceDiagram
    API->>DB: read links where code = :code, and stop if status = 'gone'
    API->>DB: update links set status = 'used', owner = :userId where code = :code and (status = 'free' or until < now())
    API->>DB: UPDATE links SET status = 'used' WHERE code = :code AND status = 'free'`;
  const text = setDiagramText(sheet, readBoard(sheet).diagrams[0]!.fences[0]!, steps);
  const diagram = readBoard(text).diagrams[0]!;
  expect(diagram.steps.map((step) => detailsOf(diagram, step).facts)).toEqual([
    ["Where code = :code, and stop if status = 'gone'."],
    [
      "Set status = 'used', owner = :userId where code = :code and (status = 'free' or until < now()).",
      "As an update.",
    ],
    [],
  ]);
});
