import fc from "fast-check";

type Property = fc.IRawProperty<[unknown]>;
/** A value remembers who drew it, because only that one can shrink it. */
type Drawn = readonly [by: Property, value: fc.Value<[unknown]>];

/**
 * A property whose first `runs` inputs are the usual ones, and the next one from each of `rare`. They come
 * last so that a bug which small inputs show is told by a small one.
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
