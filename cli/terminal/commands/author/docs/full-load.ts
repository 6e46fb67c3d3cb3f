import {
  amountsOf,
  assumptionValues,
  FormulaError,
  type System,
  withoutPeriod,
} from "../../../../../graders/designs/index.ts";
import type { FullLoad, KataError, ScaleDeclaration } from "../../../../../graders/model/index.ts";

/**
 * Looks up the rates that a kata's `scale` refers to in its worksheet.
 * @throws the error built by `invalid`, for a name that the worksheet does not have
 */
export function fullLoad(
  { worksheet, methods, keptFor = "retention", connections = "0" }: ScaleDeclaration,
  system: System,
  invalid: (why: string) => KataError,
): FullLoad {
  const { design } = system;
  const amounts = amountsOf(system, assumptionValues(system, {}));
  const product = (...formulas: string[]): number => {
    const formula = formulas.map((it) => `(${it})`).join(" * ");
    try {
      return Number(amounts(formula).value.toPrecision(4));
    } catch (error) {
      throw error instanceof FormulaError
        ? invalid(`${formula}: ${withoutPeriod(error.message)}`)
        : error;
    }
  };
  const rated = Object.entries(design.requests).filter(([, { rate }]) => rate !== undefined);
  const named = Object.values(methods).map(({ request }) => request);
  return {
    worksheet,
    methods: Object.entries(methods).map(([method, { request, act, times = "1", hotAct }]) => {
      const { rate, peak = design.peak } = design.requests[request] ?? {};
      if (rate === undefined) {
        const known = rated.map(([id]) => id).join(", ");
        throw invalid(`the request of ${method} must be one of ${known}`);
      }
      const perSecond = product(rate, times);
      const usual = { method, act, perSecond, peakPerSecond: product(rate, times, peak) };
      if (hotAct === undefined) return usual;
      const hotKey = design.hotKeys.find((it) => it.request === request);
      if (hotKey === undefined) throw invalid(`${request} has no hot key, so remove its hotAct`);
      return { ...usual, hot: { act: hotAct, perSecond: product(hotKey.rate, times) } };
    }),
    keptDays: product(keptFor, "1 / day"),
    connections: product(connections),
    otherRequests: rated.filter(([id]) => !named.includes(id)).map(([, { label }]) => label),
  };
}
