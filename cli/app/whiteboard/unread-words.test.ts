// @vitest-environment happy-dom
import { expect, test } from "vitest";
import { click, pageOf } from "./fixtures/render-board.tsx";
import { renderReview, textOf } from "./fixtures/render-review.tsx";

const UBER = pageOf("uber", "answers").markdown;
const SHORTENER = pageOf("url-shortener", "answers", undefined, 4).markdown;

test("an unreadable step comes first, beside the challenges that it cannot change", () => {
  renderReview("uber", UBER.replace(/(?<=Socket servers->>Geo index: ).*/, "wibble"));
  expect(textOf(".challenge-card")).toContain("wibble");
  expect(textOf('.challenges > [data-state="passed"]')).toContain("sent twice");
  expect(textOf('.challenges > [data-state="not-checked"]')).toContain("kata cannot read");
});

test("words that the edition does not count are advice beside a pass", () => {
  const words = "302, cached in the browser for 1 year";
  renderReview("url-shortener", SHORTENER.replace(/(?<=-->>Visitor: ).*302.*/, words));
  expect(textOf(".result-count")).toContain("design passes");
  const advice = textOf('[aria-label^="Advice on words"]');
  expect(advice).toContain(words);
  expect(advice).toContain("An expired link must stop working");
  click("Show score");
  expect(textOf(".score")).toBe("100 of 100");
});
