import {
  type Overrides,
  assumptionValues,
  plausibleRange,
} from "../../definition/assumption-values.ts";
import type { System } from "../../definition/system.ts";
import type { Worksheet } from "../../document/parse-worksheet.ts";
import { DIMENSIONS, type Quantity } from "../../quantity/dimension.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import { parseQuantity, readAnswerValue } from "../../quantity/parse-quantity.ts";
import type { Remark } from "../../scoring/remark.ts";

/**
 * A worksheet's assumptions: the defaults, overridden by its front matter, then by the candidate.
 */
export interface OwnAssumptions {
  readonly values: ReadonlyMap<string, Quantity>;
  /** The IDs of the assumptions that the candidate changed. */
  readonly own: readonly string[];
  readonly remarks: readonly Remark[];
}

/**
 * A value outside the plausible range is noted and not used.
 * @param changed assumptions that changed after the sheet was written
 */
export function readAssumptions(
  system: System,
  { front, rows }: Pick<Worksheet, "front" | "rows">,
  changed: Overrides = {},
): OwnAssumptions {
  const own: string[] = [];
  const remarks: Remark[] = [];
  const set = usableOverrides(system, front?.set ?? {}, remarks);
  const printed = assumptionValues(system, set);
  const values = new Map(assumptionValues(system, { ...set, ...changed }));
  for (const [id, { kind, label, value }] of Object.entries(system.assumptions)) {
    const row = rows.get(id);
    if (row === undefined) continue;
    const remark = (text: string): void => void remarks.push({ line: row.line, slot: id, text });
    const isEdited = row.answer === "" && row.given !== "" && row.given !== (set[id] ?? value);
    const text = isEdited ? row.given : row.answer;
    if (text === "") continue;
    const read = readAnswerValue(text, { kind, label });
    if (!read.ok) {
      remark(`"${text}" was not used: ${read.reason}`);
      continue;
    }
    if (isEdited && read.value === printed.get(id)?.value) continue;
    if (isEdited && Object.hasOwn(set, id) && text === value) {
      remark(`"given" says ${text}, but the front matter sets ${set[id]}, which is used`);
      continue;
    }
    const { min, max } = plausibleRange(system, id);
    if (read.value < min || read.value > max) {
      const range = `${formatQuantity(min, kind)} to ${formatQuantity(max, kind)}`;
      remark(`${text} is not plausible (${range}): the given value is used`);
      continue;
    }
    if (isEdited) remark(`you changed "given" to ${text}: your estimates are graded against that`);
    for (const note of read.notes) remark(note);
    values.set(id, { value: read.value, ...DIMENSIONS[kind] });
    own.push(id);
  }
  return { values, own, remarks };
}

/** Returns the usable front matter overrides, and adds a remark for each of the others. */
function usableOverrides(system: System, overrides: Overrides, remarks: Remark[]): Overrides {
  const used = Object.entries(overrides).filter(([id, text]) => {
    const assumption = Object.hasOwn(system.assumptions, id) ? system.assumptions[id] : undefined;
    const read = assumption === undefined ? undefined : parseQuantity(text, assumption.kind);
    if (read?.ok === true && read.value > 0) return true;
    const why = read === undefined ? "there is no such assumption" : read.ok ? "zero" : read.reason;
    remarks.push({ line: 1, slot: "set", text: `${id}: "${text}" was not used: ${why}` });
    return false;
  });
  return Object.fromEntries(used);
}
