/** Budgets of `expense-split`. The growth budgets handle the same number of people at every size. */
import { defineBench } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/expense-split/stub.ts";

type Subject = typeof Stub;
const MOST = 5_000;
const SIZES = [50, 500, MOST];

export const bench = defineBench<Subject>("expense-split", {
  workloads: [
    {
      id: "splits",
      rule: 11,
      what: "200 splits by shares among 4 people",
      maxRatio: 30,
      setup: ({ split }) => {
        const how = sharesAmong(4);
        return () => {
          for (let cents = 10_000; cents < 10_200; cents += 1) split(cents, how);
        };
      },
    },
  ],
  growth: [
    {
      id: "split-grows",
      rule: 11,
      what: "a split, per person, by number of people",
      sizes: SIZES,
      maxExcess: 0.45,
      setup: ({ split }, size) => {
        const how = sharesAmong(size);
        return () => {
          for (let done = 0; done < MOST; done += size) split(123_456_789, how);
        };
      },
    },
    {
      id: "add-grows",
      rule: 11,
      what: "add, balances and remove, per person, by number of people",
      sizes: SIZES,
      maxExcess: 0.45,
      setup: ({ Expenses }, size) => {
        const how = sharesAmong(size);
        return () => {
          for (let done = 0; done < MOST; done += size) {
            const book = new Expenses();
            const id = book.add("p0", 123_456_789, how);
            book.balances();
            book.remove(id);
          }
        };
      },
    },
    {
      id: "settle-grows",
      rule: 11,
      what: "settling, per person, by number of people",
      sizes: SIZES,
      maxExcess: 0.45,
      setup: (subject, size) => {
        const book = bookOf(subject, size);
        return () => {
          for (let done = 0; done < MOST; done += size) settleAnew(book);
        };
      },
    },
  ],
});

function sharesAmong(people: number): Stub.Split {
  const random = new SeededRandom(7);
  const parts = Array.from({ length: people }, (_, i) => [`p${i}`, 1 + random.below(99)] as const);
  return { kind: "shares", parts };
}

/** Every second person is owed money by their two neighbors in a circle. */
function bookOf({ Expenses }: Subject, people: number): Stub.Expenses {
  const [book, random] = [new Expenses(), new SeededRandom(7)];
  for (let i = 0; i < people; i += 2) {
    book.pay(`p${i}`, `p${i + 1}`, 1 + random.below(100_000));
    book.pay(`p${i}`, `p${(i + 3) % people}`, 1 + random.below(100_000));
  }
  return book;
}

/** The entry keeps a cached answer from being used. */
function settleAnew(book: Stub.Expenses): void {
  const id = book.pay("p0", "p1", 1);
  book.settle();
  book.remove(id);
}
