import { type Debrief, dollars, duration } from "../../../../../graders/designs/index.ts";

/** How our fix differs from the learner's, as headings with their sentences. Only what was computed counts as better. */
export function compareFixes(
  { avoided, latencies, technique, ourTechnique }: Debrief,
  bill: { readonly dollarsPerMonth: number; readonly ourDollarsPerMonth: number },
): [heading: string, text: string][] {
  const gains = avoided.map((it) => `It avoids a failure that yours has: ${it}`);
  const costs: string[] = [];
  for (const { label, ms, ourMs } of latencies)
    (ourMs < ms ? gains : costs).push(
      `“${label}” takes ${duration(ourMs)} instead of ${duration(ms)}.`,
    );
  const { dollarsPerMonth: yours, ourDollarsPerMonth: ours } = bill;
  if (dollars(ours) !== dollars(yours)) {
    const difference = dollars(Math.abs(ours - yours));
    if (ours < yours) gains.push(`It saves ${difference} a month.`);
    else costs.push(`It costs ${difference} more a month.`);
  }
  const rows: [string, string][] = [
    ["What ours does better", gains.join(" ") || "Nothing that kata measures in this stage."],
  ];
  if (costs.length > 0) rows.push(["What ours costs", costs.join(" ")]);
  if (technique?.name === ourTechnique?.name) return rows;
  if (technique) rows.push([`Your trade-off: ${technique.name}`, technique.tradeOff]);
  if (ourTechnique) rows.push([`Our trade-off: ${ourTechnique.name}`, ourTechnique.tradeOff]);
  return rows;
}
