import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Kind } from "./dimension.ts";
import { readAnswerValue } from "./parse-quantity.ts";

const ANSWERS = readFileSync(new URL("answers.tsv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .map((line) => line.split("\t") as [Kind, string, string]);

const read = (kind: Kind, text: string, label = "Amount per day") =>
  readAnswerValue(text, { kind, label });

test.each(ANSWERS.filter(([, , value]) => value !== "-"))("%s %s is %s", (kind, text, value) => {
  const figure = read(kind, text);
  expect(figure).toMatchObject({ ok: true });
  expect(figure.ok && figure.value / Number(value)).toBeCloseTo(1, 2);
});

test.each(ANSWERS.filter(([, , value]) => value === "-"))("%s %s gets a reason", (kind, text) => {
  const figure = read(kind, text);
  expect(figure.ok ? figure.notes[0]?.rule : figure.reason.rule).toMatch(
    /^figure-(?:ambiguous-.*|read-as-(?:decimal|bits|bytes)|without-number|two-numbers|unknown-unit)$/,
  );
});

test.each<[Kind, string, string, number]>([
  ["rate", "12k rps (peak 36k)", "Requests per second", 12_000],
  ["rate", "12k rps (peak 36k)", "Peak requests per second", 36_000],
  ["rate", "avg 12k/s, peak 36k/s", "Peak requests per second", 36_000],
  ["rate", "58K/s (peak: 5×)", "Peak requests per second", 58_000],
  ["rate", "58K/s (5x peak)", "Peak requests per second", 58_000],
  ["rate", "58K/s (x5 for peak)", "Peak requests per second", 58_000],
  ["rate", "58K/s (peak = 5 × avg)", "Peak requests per second", 58_000],
  ["rate", "58K/s (peak factor 5)", "Peak requests per second", 58_000],
  ["rate", "58K/s, peak = 5x", "Peak requests per second", 58_000],
  ["rate", "11.6K/s (peak: 5x = 58K/s)", "Peak requests per second", 58_000],
  ["rate", "11.6K/s (peak 11.6K x 5)", "Peak requests per second", 58_000],
  ["bytes", "1B x 50 bytes ~ 50 GB", "Memory", 50e9],
  ["bytes", "1B keys x 50 bytes each ~50GB", "Memory", 50e9],
  ["bytes", "1B x 50 bytes is about 50 GB", "Memory", 50e9],
  ["bytes", "1B x ~50 bytes", "Memory", 50e9],
  ["bytes", "50 GB, replicated ~150 GB", "Memory", 50e9],
  ["bytes", "50 GB or ~47 GiB", "Memory", 50e9],
  ["bandwidth", "60 MB/s in, 6 GB/s out", "Outgoing traffic", 6e9],
  ["count", "10K/s", "Tweets per day", 864e6],
  ["count", "1B/day", "Redirects per month", 30e9],
  ["bytes", "5.1 TB/day * 365 * 10", "Storage in all", 18.615e15],
  ["count", "100M/month * 12 * 10", "Links in all", 12e9],
])("%s %j in the row %j is %d", (kind, text, label, value) => {
  const figure = read(kind, text, label);
  expect(figure.ok && figure.value / value).toBeCloseTo(1, 9);
});

test("a rate is not an amount unless the row names a period", () => {
  expect(read("count", "15M/s", "Open connections")).toMatchObject({ ok: false });
  expect(read("bytes", "19 PB / 10 years", "Storage in all")).toMatchObject({ ok: false });
  expect(read("bytes", "35 GB/day", "Cache")).toMatchObject({
    value: 35e9,
    slip: { rule: "figure-is-rate" },
  });
});
