import type { Hop } from "../../design/design.ts";
import type { Question } from "../../task/design-parts.ts";
import type { Option } from "../../task/held-options.ts";
import { hasAttributes } from "./conditions.ts";

/** The option that a step's own attributes give, through the option's `saidBy`. */
export function optionSaidBy(hop: Hop, { options }: Pick<Question, "options">): Option | undefined {
  return options.find(({ saidBy }) => saidBy !== undefined && hasAttributes(hop, saidBy));
}

/**
 * The option that a step gives by its attributes or by a stored answer. A stored answer wins, unless the attributes
 * could have said the same, and say something wrong instead.
 */
export function optionAt(hop: Hop, id: string, question: Question): Option | undefined {
  const said = optionSaidBy(hop, question);
  if (!(id in hop.attributes)) return said;
  const stored = question.options.find((it) => it.id === hop.attributes[id]);
  return said?.consequence !== undefined && stored?.saidBy !== undefined ? said : stored;
}
