import { expect, test } from "vitest";
import { SHORTENER, SHORTENER_SHEETS } from "../../../../../graders/fixtures/shortener-sheets.ts";
import { readDesign } from "./read-design.ts";
import { tellingEvents } from "./telling-events.ts";

const { sound, renamed, oneReplica, withoutCache, roomy, halfDrawn } = SHORTENER_SHEETS;

test.for([
  ["alike designs", renamed, {}],
  ["a half-drawn design", halfDrawn, {}],
  ["a store without replicas", oneReplica, { isZoneLost: true }],
  ["no cache", withoutCache, { hotRequest: "redirect" }],
  ["spare machines", roomy, { hotRequest: "redirect", isZoneLost: true }],
] as const)("the boards open on what tells %s from ours", ([, sheet, events]) => {
  const designs = [sound, sheet]
    .map((text) => readDesign(SHORTENER, text))
    .flatMap((it) => ("why" in it ? [] : it));
  expect(designs).toHaveLength(2);
  expect(tellingEvents(designs)).toEqual(events);
});
