/**
 * A bench workload that visits the next `batch` items of a list, wrapping around, so that every
 * timed call does the same amount of work. The list's length must be a multiple of `batch`.
 */
export function inBatches<Item>(
  list: readonly Item[],
  batch: number,
  visit: (item: Item) => unknown,
): () => void {
  if (list.length % batch !== 0) throw new RangeError("the list is not a multiple of the batch");
  let from = 0;
  return () => {
    for (let i = from; i < from + batch; i += 1) visit(list[i] as Item);
    from = (from + batch) % list.length;
  };
}
