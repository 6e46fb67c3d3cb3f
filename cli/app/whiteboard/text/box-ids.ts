import type { Box } from "../../../../graders/designs/index.ts";

/** The ID of each box, by its name. A sheet knows only names, so IDs last as long as the page. */
export type BoxIds = ReadonlyMap<string, string>;

type Boxes = readonly Pick<Box, "name" | "kind">[];

let lastId = 0;

/**
 * The IDs after an edit. A box keeps its ID with its name. If an edit removes and adds equally
 * many names, those boxes were renamed, whether on the board or in an editor.
 */
export function identifyBoxes(after: Boxes, before: Boxes = [], ids: BoxIds = new Map()): BoxIds {
  const names = new Set(after.map(({ name }) => name));
  const gone = before.filter(({ name }) => !names.has(name));
  const added = after.filter(({ name }) => !ids.has(name));
  if (gone.length + added.length === 0) return ids;
  const formerName = (box: Boxes[number]): string => {
    const former = gone.length === added.length ? gone[added.indexOf(box)] : undefined;
    return former?.kind === box.kind ? former.name : box.name;
  };
  return new Map(after.map((box) => [box.name, ids.get(formerName(box)) ?? String((lastId += 1))]));
}
