import { expect, test } from "vitest";
import { gradeChanged } from "../../fixtures/design-sheet.ts";

test.for([
  [
    "replicas that leave little room for reads of all shards",
    "| Search index | search | | 2 | |",
    true,
  ],
  ["too few shards for the reads", "| Tweets DB | kv | 6 | | tweetID |", true],
  ["too few replicas for any number of shards", "| Search index | search | | 1 | |", false],
] as const)("kata completes a size with %s", ([, row, carriesPeak]) => {
  const boxes = `| box | kind | shards | replicas | partition key |\n|-|-|-|-|-|\n${row}`;
  const options = { skipsIncidents: true };
  const { design } = gradeChanged("twitter", { boxes, isUnsized: true }, options);
  const box = design!.boxes.find(({ name }) => row.includes(name))!;
  expect(box.use! <= 1).toBe(carriesPeak);
});
