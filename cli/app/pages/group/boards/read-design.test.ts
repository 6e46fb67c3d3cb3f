import { expect, test } from "vitest";
import { SHORTENER, SHORTENER_SHEETS } from "../../../../../graders/fixtures/shortener-sheets.ts";
import { readDesign } from "./read-design.ts";

const { blank, sound } = SHORTENER_SHEETS;
const manyBoxes = Array.from({ length: 80 }, (_, at) => `| Box ${at} | service |\n`).join("");

test.each([
  ["a blank worksheet", blank, /no request drawn/, true],
  ["no sheet", "Shopping list", /not a worksheet for this problem/, false],
  [
    "another system",
    sound.replace("system: url-shortener", "system: uber"),
    /not a worksheet/,
    false,
  ],
  ["over a megabyte", sound + "x".repeat(1_000_000), /not a worksheet/, false],
  ["too many boxes", sound.replace("| Kafka ", `${manyBoxes}| Kafka `), /too large/, true],
  ["a broken line", sound.replace("Owner->>Load balancer:", "Owner=>"), /cannot read line/, true],
])("%s gets a reason in place of figures", (_, text, why, canOpen) => {
  expect(readDesign(SHORTENER, text)).toEqual({ why: expect.stringMatching(why), canOpen });
});
