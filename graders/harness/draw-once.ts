import fc from "fast-check";

type Property = fc.IRawProperty<[unknown]>;
/** A value is tagged with the property that generated it, because only that one can shrink it. */
type Drawn = readonly [by: Property, value: fc.Value<[unknown]>];

/**
 * A property that takes its first `runs` inputs from `usual`, then one from each of `rare`. Rare
 * inputs come last so that a bug that small inputs can expose is reported with a small input.
 */
export function withRareInputs(usual: Property, runs: number, rare: readonly Property[]): Property {
  if (rare.length === 0) return usual;
  const tag = (...drawn: Drawn): fc.Value<[unknown]> => new fc.Value(drawn[1].value_, drawn);
  const drawing: Pick<Property, "generate" | "shrink"> = {
    generate(random, runId = 0) {
      const by = rare[runId - runs];
      return by ? tag(by, by.generate(random)) : tag(usual, usual.generate(random, runId));
    },
    shrink(tagged) {
      const [by, value] = (tagged.context as Drawn | undefined) ?? [usual, tagged];
      return by.shrink(value).map((smaller) => tag(by, smaller));
    },
  };
  return Object.assign(Object.create(usual) as Property, drawing);
}
