import { expect, test } from "vitest";
import { judgeChanged } from "../../../fixtures/design-sheet.ts";
import { asks, asksFor, fails, findingsIn } from "../../../fixtures/findings.ts";
import { gatesOf, type ToyCase } from "../../../fixtures/toy-design.ts";

const FLAW = {
  when: { step: "write rows", has: { mode: ["overwrite"] } },
  unless: [{ step: "write clicks" }],
  why: "the old value is lost",
};
const FOUND = fails("known-flaw", { reason: FLAW.why });
const put = "API->>DB: write rows [mode=overwrite]";

test.each<ToyCase>([
  ["a step with the flaw", { put }, [FOUND]],
  ["a step that leaves it open", { put: "API->>DB: write rows" }, [asksFor("mode")]],
  ["a step without the flaw", { put: "API->>DB: write rows [mode=insert]" }, []],
  ["a design with the exemption", { put: `${put}\nAPI->>DB: write clicks` }, []],
])("%s", (_, toy, expected) => {
  expect(gatesOf({ putTask: { flaws: [FLAW] }, ...toy })).toMatchObject(expected);
});

test("a task can put its flaw as a question", () => {
  const putTask = { flaws: [{ ...FLAW, isQuestion: true }] };
  expect(gatesOf({ putTask, put })).toMatchObject([asks("known-flaw")]);
});

test("stock that is taken apart from its order", () => {
  const checkout = `Shopper->>Gateway: go
    Gateway->>Checkout service: go
    Checkout service->>Catalog DB: read prices
    Checkout service->>Order DB: write stock [guard=state, route=salted, expiresAt=none]
    Checkout service->>Order DB: write orders [key=caller, commit=separate, checkoutFix2=none]`;
  const dataModel =
    "carts(cartID pk, userID)\norders(orderID pk, idempotencyKey unique)\ninventory(productID pk, available)";
  const verdict = judgeChanged("shopping-cart", { requests: { checkout }, dataModel });
  expect(findingsIn(verdict, "request.checkout")).toMatchObject([fails("known-flaw")]);
});

test("a payment that nothing settles", () => {
  const jobs = `loop every 1s
      Map builder->>Booking DB: read seats
      Map builder->>Map cache: write maps
    end`;
  const verdict = judgeChanged("ticket-booking", { jobs });
  expect(findingsIn(verdict, "request.buy")).toMatchObject([fails("known-flaw")]);
});

test.each([
  ["", [asksFor("putFix1", "ask-flaw-step")]],
  ["putFix1=put.write-history", []],
  ["putFix1=unseen", [asksFor("putFix1", "ask-flaw-step")]],
  ["putFix1=none", [FOUND]],
])("an exemption that may have another name: %j", (answer, expected) => {
  const toy = { putTask: { flaws: [FLAW] }, put: `${put}\nAPI->>DB: write history [${answer}]` };
  expect(gatesOf({ ...toy, names: "data: history holds other" })).toMatchObject(expected);
});
