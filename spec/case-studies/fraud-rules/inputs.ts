/** Scripts of calls for `fraud-rules`. */
import fc from "fast-check";
import { arg, awkward, callAt, type Choices, scripts, type TimedCall } from "kata/harness";
import type { FraudOptions, Payment, Rule } from "../../../katas/case-studies/fraud-rules/stub.ts";

export type Setup = Omit<FraudOptions, "clock">;

export const fast: Rule = {
  name: "fast",
  per: "card",
  measure: "count",
  windowMs: 10,
  limit: 1,
  score: 50,
};
const big: Rule = { ...fast, name: "big", per: "account", measure: "cents", limit: 100 };
const cards: Rule = { ...fast, name: "cards", per: "ip", measure: "card" };
const shared: Rule = { ...fast, name: "shared", measure: "account", windowMs: 20, score: 49 };
const blocking = (rule: Rule): Rule => ({ ...rule, score: 100 });

const FIELDS = ["card", "account", "ip"] as const;
const anyRule = fc
  .record({
    per: fc.constantFrom(...FIELDS),
    measure: fc.constantFrom<Rule["measure"]>("count", "cents", ...FIELDS),
    windowMs: fc.oneof(fc.constant(10), awkward.timeMs(1, 1e10)),
    limit: fc.nat(3),
    score: awkward.count(0, 100, [50]),
  })
  .filter(({ per, measure }) => per !== measure);
const anyRules: fc.Arbitrary<Rule[]> = fc
  .array(anyRule, { minLength: 1, maxLength: 5 })
  .map((rules) =>
    rules.map((rule, i) => ({
      name: `${11 - i}`,
      ...rule,
      limit: rule.limit * (rule.measure === "cents" ? 50 : 1),
    })),
  );

export const usual: Payment = { card: "a", account: "ana", ip: "home", cents: 50 };
const payments = (
  changes: { [Name in keyof Payment]?: Choices<Payment[Name]> } = {},
): Choices<Payment> =>
  arg.options<Payment>({
    card: arg.oneOf(["a", "b"], ["A", "ana", ""]),
    account: arg.wide(["ana", "ben"], awkward.key()),
    ip: arg.wide(["home", "cafe"], awkward.key()),
    cents: arg.integer(0, 1e10, [50, 51, 1]),
    ...changes,
  });
const pay = (atMs: number, id: string, changes: Partial<Payment> = {}): TimedCall =>
  callAt(atMs, "evaluate", id, { ...usual, ...changes });
const story = (rules: Rule[], ...steps: TimedCall[]): { setup: Setup; steps: TimedCall[] } => ({
  setup: { rules, dedupeMs: 30 },
  steps,
});
const many = (length: number, make: (i: number) => TimedCall): TimedCall[] =>
  Array.from({ length }, (_, i) => make(i));

export const mixed = scripts<Setup>({
  setup: {
    rules: arg.wide(
      arg.oneOf(
        [
          [fast, big],
          [shared, { ...fast, windowMs: 4 }, cards],
          [fast, { ...fast, name: "slow", windowMs: 25, limit: 3 }, { ...big, score: 0 }],
          [
            { ...cards, windowMs: 1e10 },
            { ...big, windowMs: 1e10, limit: 2 ** 32, score: 1 },
          ],
        ],
        [[], [{ ...fast, limit: 0 }], [{ ...fast, windowMs: 1 }], [{ ...big, limit: 1e12 }]],
      ),
      anyRules,
    ),
    dedupeMs: arg.integer(1, 1e10, [30, 5]),
  },
  writes: { evaluate: [1, arg.newId(), payments()] },
  gapsMs: [0, 1, 3, 6, 10],
  historySteps: 400,
  maxSize: 300,
  stories: [
    // 300 cards and IDs are all remembered, at the end of the clock's range.
    story(
      [fast, { ...cards, limit: 299, score: 1 }],
      ...many(300, (i) => pay(1e14 - 10, `p${i}`, { card: `c${i}` })),
      ...["p0", "A"].map((id) => pay(1e14 - 1, id, { card: "c0" })),
      pay(1e14, "B", { card: "c1" }),
    ),
    story([{ ...big, limit: 1e12 }], ...many(101, (i) => pay(0, `p${i}`, { cents: 1e10 }))),
    // A first payment can hit, whatever is measured, and there may be many rules.
    story(
      [fast, big, cards].map((rule) => ({ ...rule, limit: 0 })),
      pay(0, "A"),
    ),
    story(
      Array.from({ length: 70 }, (_, i) => ({ ...fast, name: `r${i}`, limit: i % 3, score: 1 })),
      ...many(3, (i) => pay(0, `p${i}`)),
    ),
    // Values that came far above the limit still count when the others have left.
    story(
      [cards],
      ...many(140, (i) => pay(i < 139 ? 0 : 5, `p${i}`, { card: `c${i}` })),
      pay(10, "A"),
    ),
  ],
});

export const windows = mixed.with({
  setup: { rules: [[fast], [big], [{ ...fast, limit: 2 }]] },
  stories: [9, 10].map((ms) => story([fast], pay(5, "A"), pay(5 + ms, "B"))),
});

export const distinct = mixed.with({
  setup: { rules: [[cards], [shared], [{ ...cards, limit: 2 }]] },
  writes: { evaluate: [1, arg.newId(), payments({ card: ["a", "b", "c"] })] },
  // A card stays in the window until its last payment has left.
  stories: [14, 15].map((ms) =>
    story([cards], pay(0, "A"), pay(5, "B"), pay(ms, "C", { card: "b" })),
  ),
});

export const decisions = mixed.with({
  setup: {
    rules: [
      [blocking(fast), big],
      [blocking(big), cards],
      [shared, fast, cards],
    ],
  },
  stories: [story([blocking(fast)], pay(0, "A"), pay(5, "B"), pay(10, "C"))],
});

export const retries = mixed.with({
  setup: { rules: [[fast], [blocking(fast), big]] },
  writes: { evaluate: [1, arg.wide(["A", "B", "C", "D"], awkward.key()), payments()] },
  stories: [
    story([fast], pay(0, "A"), pay(1, "B", { card: "b" }), pay(2, "A"), pay(10, "C")),
    story([blocking(fast)], pay(0, "A"), pay(1, "B"), pay(30, "B"), pay(31, "B")),
  ],
});

const ODD = ["constructor", "__proto__", "a", "a:a", "a,a"];
export const oddNames = distinct.with({
  writes: { evaluate: [1, ODD, payments({ card: ODD, account: ODD, ip: ODD })] },
});
