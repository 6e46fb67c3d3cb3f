import { expect, test } from "vitest";
import { newSession } from "../../../fixtures/typed-session.ts";
import { unsourcedFigures } from "./unsourced-figures.ts";

const session = newSession({ minutes: 45 });
session.apply({ at: 0, kind: "computed", text: "DB: 58%, 5.79 K requests, 2.07 s, $8.4K, 500 B" });
session.apply({ at: 0, kind: "turn", speaker: "candidate", text: "Say 51 terabytes." });
session.apply({ at: 0, kind: "question", text: "Is it 777?", answer: "Users: 200M." });

test.each([
  ["It is at 58 percent, with 5,790 requests.", []],
  ["That takes 2070 ms, and costs $8,400.", []],
  ["200 million users, 51 TB, 500 bytes each, and the sheet's 64 GB.", []],
  ["S3, p99, 2PC, SHA-256 and 3 boxes at 12:30, with 20 minutes left.", []],
  ["9000rps at 8 Gbps for 7 hours is 3 TiB.", ["9000rps", "8 Gbps", "7 hours", "3 TiB"]],
  ["Do you answer with a 200 or a 202?", []],
  ["S3 returns a 503, and then 429s. HTTP/2 on port 443 uses 64-bit IDs in base 62.", []],
  ["The 99th percentile matters, 24/7, even at 3 a.m. Show the top 25.", []],
  ["Suppose traffic grows 50% overnight. What if a user has 40M followers?", []],
  ["What happens if that call takes 30 seconds? Would a 15 s timeout help?", []],
  ["It is at 60%. If it doubles, you need 16 more machines.", ["60%"]],
  ["Why is it at 340%, when the peak doubles?", ["340%"]],
  ["It takes 200 ms on 500 machines, for $404.", ["200 ms", "500", "$404"]],
  ["One machine does 5K, or 5,000 requests a second, or 5 thousand QPS.", []],
  ["It moves 625 MB/s, and costs 1.5K dollars, or 40 cents for a million reads.", []],
  ["It is at 60%.", ["60%"]],
  ["That is 58 ms, or 51 GB.", ["58 ms", "51 GB"]],
  ["About 6K a second, at 5%.", ["6K", "5%"]],
  ["You need 40 shards, or 777.", ["40", "777"]],
])("%s has %j without a source", (message, figures) => {
  expect(unsourcedFigures(session, "| cache | 64 GB |", message)).toEqual(figures);
});
