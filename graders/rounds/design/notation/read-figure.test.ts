import { expect, test } from "vitest";
import { SHORTENER } from "../../../fixtures/round-sheets.ts";
import type { Kind } from "../../../designs/quantity/dimension.ts";
import { FIGURE_EXAMPLES, readFigure } from "./read-figure.ts";

const read = (id: string, typed: string) => readFigure(typed, SHORTENER.estimates[id]!);

test.each([
  ["writeRps", "10k", "10,000 per second"],
  ["writeRps", "about 40 links a second", "40 per second"],
  ["writeRps", "100M/month", "39 per second"],
  ["writeRps", "100M / (30 * 86,400)", "39 per second"],
  ["writeRps", "100M / 2.5M = 40/s", "40 per second"],
  ["records", "0.2 x 50k", "10,000"],
  ["storage", "12 billion * 500 bytes", "6 TB"],
  ["records", "about 10M, assuming 20% are online", "10 million"],
  ["records", "Assuming 50M users and 2 devices each, I'd say 100M.", "100 million"],
  ["records", "10M if 20% are online", "10 million"],
  ["records", "10M (20% of the users)", "10 million"],
  ["records", "10M (20% of 50M)", "10 million"],
  ["records", "50M users, 20% online, so 10M", "10 million"],
  ["records", "10M or so, to be safe", "10 million"],
  ["writeRps", "roughly 1,200 per second at peak", "1,200 per second"],
  ["writeRps", "100M / 86400, so about 1.2K", "1,200 per second"],
  ["writeRps", "100M a day, which is about 1.2K/s", "1,200 per second"],
  ["writeRps", "I think it's around 40 per second because there are 100M a month", "40 per second"],
  ["storage", "My estimate: 6 TB with 500 bytes per link", "6 TB"],
  ["storage", "12B links at 500 bytes each, so 6 TB", "6 TB"],
])("%s: %j is read as %s", (id, typed, text) => {
  const reading = read(id, typed);
  expect(reading).toMatchObject({ isRead: true, text });
  expect(reading.isRead && read(id, reading.figure)).toEqual(reading);
});

test.each([
  ["records", "200 ms a call, times 50k a second, gives ten thousand"],
  ["writeRps", "200 ms a call times 50k a second gives ten thousand"],
  ["writeRps", "40/s on average and 120/s at peak"],
  ["writeRps", "40/s (120 at peak)"],
  ["writeRps", "40 or 400"],
  ["writeRps", "40-400"],
  ["writeRps", "not 40"],
  ["writeRps", "6 TB"],
  ["writeRps", "0"],
  ["storage", "no idea"],
  ["records", "10M or 20M"],
  ["records", "10M or 11M"],
  ["records", "10M, maybe 20M"],
  ["records", "10M, no wait"],
  ["records", "10M, doubled for safety"],
  ["records", "10M doubled"],
  ["records", "10M, so 100 servers"],
  ["records", "10M connections, 100K each, so 100 servers"],
  ["records", "10M if 20% are online and 20M if 40% are"],
  ["records", "10M assuming 20% are online, otherwise 20M"],
  ["records", "assuming 20% of 50M are online"],
  ["records", "more than 10M"],
  ["records", "about 10 milion"],
  ["records", "Do we have 10M users?"],
  ["records", "Are the users about 10M?"],
  ["writeRps", "100M, per day"],
  ["writeRps", "100M over 30 days"],
  ["writeRps", "40/s, so 120/s at peak"],
  ["writeRps", "100M / 2.5M = 40/s, so 120/s"],
  ["storage", "6 TB, with replication 18 TB"],
  ["storage", "6 TB, with 3 replicas 18 TB"],
  ["writeRps", "40/s, scratch that"],
])("%s: %j is refused", (id, typed) => {
  expect(read(id, typed).isRead).toBe(false);
});

test.each(Object.entries(FIGURE_EXAMPLES))("the examples of a %s are read", (kind, examples) => {
  const estimate = { ...SHORTENER.estimates["records"]!, kind: kind as Kind };
  expect(examples.filter((it) => !readFigure(it, estimate).isRead)).toEqual([]);
});
