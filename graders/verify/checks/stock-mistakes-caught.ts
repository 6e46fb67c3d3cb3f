import type { EvidenceCheck } from "../evidence.ts";
import { STOCK_MISTAKES } from "../stock/stock-mistakes.ts";

/** The spec sees what is long, large, late or rude. */
export const stockMistakesCaught: EvidenceCheck = {
  id: "stock-mistakes",
  find: ({ kata, stock }) =>
    STOCK_MISTAKES.filter(({ id }) =>
      stock.some((it) => it.id === id && it.fate === "survived"),
    ).map(({ id, bug, fix }) => ({
      check: "stock-mistakes",
      file: kata.paths.spec,
      line: 1,
      message: `no property catches ${id}: ${bug}`,
      fix: `${fix} If no rule forbids it, waive it in kata.json and say why.`,
      about: id,
    })),
};
