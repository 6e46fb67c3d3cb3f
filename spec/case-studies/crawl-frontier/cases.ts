/** Worked cases for `crawl-frontier`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/crawl-frontier/stub.ts";

export function crowdCases({ Frontier }: Pick<typeof Stub, "Frontier">): WorkedCases {
  return {
    "4,200 hosts are fetched and rest together; h2100 gets the best second page": () => {
      const clock = new VirtualClock();
      const frontier = new Frontier({ clock, delayMs: 10 });
      for (const i of upTo(4_200)) {
        frontier.add(`http://h${i}.test/1`, 0);
        frontier.done(frontier.next() ?? "http://unknown.test/");
        frontier.add(`http://h${i}.test/2`, i === 2_100 ? 9 : 0);
      }
      equal(frontier.next(), null, "next() during the rest");
      clock.set(10);
      equal(frontier.next(), "http://h2100.test/2", "next() after it");
      equal(frontier.add("http://h0.test/1", 0), false, "adding the first page again");
    },
  };
}
