/** Worked cases for `message-router`: sizes and values that its generators do not reach. */
import { equal, stringify, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/messaging/message-router/stub.ts";

export function conditionCases({ MessageRouter }: Pick<typeof Stub, "MessageRouter">): WorkedCases {
  const matches = (when: Stub.Condition[], message: Stub.Message): boolean =>
    new MessageRouter({ routes: [{ when, to: "x" }], deadLetter: "unrouted" })
      .route(message)
      .includes("x");
  return {
    "eq and gt compare numbers that are close together": () => {
      const numbers = [0, 1e-20, 0.3, 0.1 + 0.2, 9, 10, 2 ** 32, 2 ** 32 + 1, -1e300];
      for (const value of numbers) {
        for (const a of numbers) {
          equal(matches([{ op: "eq", path: "a", value }], { a }), a === value, `${a} eq ${value}`);
          equal(matches([{ op: "gt", path: "a", value }], { a }), a > value, `${a} gt ${value}`);
        }
      }
    },
    "a path has 300 fields": () => {
      const fields = Array.from({ length: 299 }, (_, i) => `f${i}`);
      const message = fields.reduceRight<Stub.Message>((inner, field) => ({ [field]: inner }), {
        a: 1,
      });
      equal(
        matches([{ op: "eq", path: `${fields.join(".")}.a`, value: 1 }], message),
        true,
        "whether eq finds the value at its end",
      );
    },
    "a field is looked for in a string": () => {
      for (const path of ["a.0", "a.length"])
        equal(
          matches([{ op: "exists", path, value: true }], { a: "text" }),
          false,
          `whether ${path} exists in { a: "text" }`,
        );
    },
    "a route wants a field to exist and to equal two values that look alike": () => {
      for (const value of [1, true, null]) {
        for (const a of [value, String(value)]) {
          const both = [value, String(value)].map((it): Stub.Condition => ({
            op: "eq",
            path: "a",
            value: it,
          }));
          equal(
            matches([{ op: "exists", path: "a", value: true }, ...both], { a }),
            false,
            `whether ${stringify(a)} equals both ${value} and "${value}"`,
          );
        }
      }
    },
    "a route has 40 conditions, of which one fails": () => {
      for (const failing of upTo(40)) {
        const when = Array.from({ length: 40 }, (_, i): Stub.Condition => ({
          op: "gt",
          path: "a",
          value: i === failing ? 1 : -i,
        }));
        equal(
          matches(when, { a: 1 }),
          false,
          `whether it matches, if condition ${failing + 1} fails`,
        );
      }
    },
  };
}

export function deadLetterCases({
  MessageRouter,
}: Pick<typeof Stub, "MessageRouter">): WorkedCases {
  return {
    "the dead-letter queue has any name, and is also the destination of a route": () => {
      for (const deadLetter of ["dlq", "X", "10", "dead letters", "lost"]) {
        const when: Stub.Condition[] = [{ op: "eq", path: "a", value: 1 }];
        const router = new MessageRouter({
          routes: ["x", deadLetter, "9"].map((to) => ({ when, to })),
          deadLetter,
        });
        equal(router.route({}), [deadLetter], "the destinations if no route matches");
        equal(router.route({ a: 1 }), ["x", deadLetter, "9"], "the destinations if all match");
      }
    },
  };
}
