/** Worked cases for `crawl-frontier`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/crawl-frontier/stub.ts";

export function crowdCases({ Frontier }: Pick<typeof Stub, "Frontier">): WorkedCases {
  return {
    "while slow.test has a long rest and no pages, 6,000 hosts are fetched and rest together; h5999 asks for the longest rest, and gets the best second page":
      () => {
        const clock = new VirtualClock();
        const frontier = new Frontier({ clock, delayMs: 10 });
        frontier.add("http://slow.test/1", 0);
        frontier.done(frontier.next() ?? "http://unknown.test/", 100_000);
        clock.set(10);
        for (const i of upTo(6_000)) {
          frontier.add(`http://h${i}.test/1`, 0);
          frontier.done(frontier.next() ?? "http://unknown.test/", i);
          frontier.add(`http://h${i}.test/2`, i === 5_999 ? 9 : 0);
        }
        frontier.add("http://slow.test/2", 9);
        equal(frontier.next(), null, "next() during the rest, after slow.test got a page");
        clock.set(6_010);
        equal(frontier.next(), "http://h5999.test/2", "next() after it");
        equal(frontier.add("http://h0.test/1", 0), false, "adding the first page again");
      },
  };
}

export function sizeCases({ Frontier }: Pick<typeof Stub, "Frontier">): WorkedCases {
  return {
    "pages /0 to /65999 of one host are added, all with priority 0, and then /late with priority 1":
      () => {
        const frontier = new Frontier({ clock: new VirtualClock(), delayMs: 0 });
        let refused = 0;
        for (const i of upTo(66_000)) refused += Number(!frontier.add(`http://a.test/${i}`, 0));
        equal(refused, 0, "new pages that were refused");
        equal(frontier.add("http://a.test/0", 0), false, "adding the first page again");
        frontier.add("http://a.test/late", 1);
        equal(frontier.next(), "http://a.test/late", "next()");
        frontier.done("http://a.test/late");
        equal(frontier.next(), "http://a.test/0", "next() after that fetch");
      },
  };
}
