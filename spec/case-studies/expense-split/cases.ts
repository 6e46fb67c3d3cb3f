/** Worked cases for `expense-split`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/expense-split/stub.ts";

export function bookCases({ Expenses }: Pick<typeof Stub, "Expenses">): WorkedCases {
  return {
    "a pays b 10^11 cents 12,000 times, and the first payment is removed": () => {
      const book = new Expenses();
      const [first] = Array.from(upTo(12_000), () => book.pay("a", "b", 1e11));
      equal(book.remove(first!), true, "the removal");
      equal(
        book.settle().map(({ from, to, cents }) => [from, to, cents]),
        [["b", "a", 11_999e11]],
        "from, to and cents of the transfers",
      );
    },
  };
}

export function idCases({ Expenses }: Pick<typeof Stub, "Expenses">): WorkedCases {
  return {
    "strings that only resemble the ID of the one entry remove nothing": () => {
      const book = new Expenses();
      const id = book.pay("a", "b", 1);
      for (const other of [`0${id}`, `${id}-x`, `${id} `])
        equal(book.remove(other), false, `remove("${other}")`);
    },
  };
}
