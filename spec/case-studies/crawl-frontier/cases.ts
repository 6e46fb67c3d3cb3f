/** Worked cases for `crawl-frontier`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/crawl-frontier/stub.ts";

export function crowdCases({ Frontier }: Pick<typeof Stub, "Frontier">): WorkedCases {
  return {
    "6,000 hosts are fetched and rest together; h5999 asks for the longest rest, and gets the best second page":
      () => {
        const clock = new VirtualClock();
        const frontier = new Frontier({ clock, delayMs: 10 });
        for (const i of upTo(6_000)) {
          frontier.add(`http://h${i}.test/1`, 0);
          frontier.done(frontier.next() ?? "http://unknown.test/", i);
          frontier.add(`http://h${i}.test/2`, i === 5_999 ? 9 : 0);
        }
        equal(frontier.next(), null, "next() during the rest");
        clock.set(6_000);
        equal(frontier.next(), "http://h5999.test/2", "next() after it");
        equal(frontier.add("http://h0.test/1", 0), false, "adding the first page again");
      },
  };
}

export function sizeCases({ Frontier }: Pick<typeof Stub, "Frontier">): WorkedCases {
  return {
    "pages /0 to /69999 of one host are added, all with the same priority": () => {
      const frontier = new Frontier({ clock: new VirtualClock(), delayMs: 0 });
      let refused = 0;
      for (const i of upTo(70_000)) refused += Number(!frontier.add(`http://a.test/${i}`, 0));
      equal(refused, 0, "new pages that were refused");
      equal(frontier.add("http://a.test/0", 0), false, "adding the first page again");
      equal(frontier.next(), "http://a.test/0", "next()");
    },
  };
}
