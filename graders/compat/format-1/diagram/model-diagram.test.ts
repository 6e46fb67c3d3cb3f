import { flowchart } from "@mermaid-js/diagram-flowchart";
import { expect, test } from "vitest";
import type { System } from "../../../designs/task/system.ts";
import { modelDiagram } from "./model-diagram.ts";
import { parseDiagram } from "./parse-diagram.ts";

test.each([
  ["end", "end"],
  ["class", "C++ API (v2)"],
  ["click", "Cache [hot] | {cold}"],
  ["style", "/api @ edge"],
])("Mermaid and kata read a box with the ID %j and the label %j", (id, label) => {
  const components = [
    { id, label, role: "service", replicas: 1 },
    { id: "db", label: "DB", role: "db", replicas: 1 },
  ];
  const edges = [{ from: id, to: "db", label }];
  const text = modelDiagram({ components, edges } as unknown as System);
  expect(flowchart.parse(text, { config: {} } as never).diagnostics).toEqual([]);
  expect(parseDiagram(text, 1)).toMatchObject({
    boxes: [{ label }, { label: "DB" }],
    arrows: [{}],
    problems: [],
  });
});
