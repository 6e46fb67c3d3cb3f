import { machineBill } from "../../calculate/budget.ts";
import type { Calculation } from "../../calculate/calculation.ts";
import { dollars } from "../../quantity/figures.ts";
import type { Message } from "../../text/message.ts";
import { defineMessage } from "../rule.ts";
import { billHeadline, type Waste } from "./waste.ts";
import { boxesOfExcess } from "./whole-bill.ts";

const LESS_WORK = "Give this box less work or less data, or use a cheaper kind of box.";

export const BUDGET_MESSAGES = {
  "over-budget": defineMessage({
    skill: "bottlenecks",
    word: (p: {
      dollarsPerMonth: number;
      budgetDollars: number;
      box: string;
      boxDollars: number;
    }): Message => ({
      what: `Your machines cost ${dollars(p.dollarsPerMonth)} a month, and the budget is ${dollars(p.budgetDollars)}.`,
      why: `${p.box} alone costs ${dollars(p.boxDollars)}.`,
      hint: LESS_WORK,
      lesson: "sizing",
    }),
    headline: billHeadline,
    examples: [
      { dollarsPerMonth: 400_000, budgetDollars: 140_000, box: "DB", boxDollars: 350_000 },
    ],
  }),
  "at-budget-limit": defineMessage({
    word: (p: { budgetDollars: number }): Message => ({
      what: `That is the largest size that the budget of ${dollars(p.budgetDollars)} a month for machines buys.`,
      hintInstead: LESS_WORK,
    }),
    examples: [{ budgetDollars: 140_000 }],
  }),
};

/** Reports a bill for machines that exceeds the budget, which kata could not prevent by smaller sizes. */
export function overBudget(calculation: Calculation, ours: Calculation): Waste | undefined {
  const { budget, costs } = calculation;
  const dollarsPerMonth = machineBill(calculation);
  if (budget === undefined || dollarsPerMonth <= budget.dollarsPerMonth) return undefined;
  const [box] = boxesOfExcess(costs, ours.costs, ({ machines }) => machines);
  if (box === undefined) return undefined;
  const params = {
    dollarsPerMonth,
    budgetDollars: budget.dollarsPerMonth,
    box: box.name,
    boxDollars: costs.get(box)?.machines ?? 0,
  };
  return {
    fault: { rule: "over-budget", params, isGate: true, line: box.line, box: box.name },
    dollars: dollarsPerMonth - budget.dollarsPerMonth,
  };
}
