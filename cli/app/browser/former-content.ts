/** An element's children, each with its text if it is a text node. */
export type Content = ReadonlyMap<Node, string | null>;

/** The children that an element had before each of these changes of them, oldest first. */
export function formerChildren(parent: Node, changes: readonly MutationRecord[]): Node[][] {
  let children: Node[] = [...parent.childNodes];
  return changes
    .toReversed()
    .map(({ addedNodes, removedNodes, previousSibling }) => {
      const added = new Set(addedNodes);
      children = children.filter((it) => !added.has(it));
      const at = previousSibling === null ? 0 : children.indexOf(previousSibling) + 1;
      children.splice(at, 0, ...removedNodes);
      return children;
    })
    .toReversed();
}

/** Leaves alone the children that are in place, because moving a field would take its focus. */
export function restoreContent(parent: Node, content: Content): void {
  for (const child of Array.from(parent.childNodes)) if (!content.has(child)) child.remove();
  let next = parent.firstChild;
  for (const [child, text] of content) {
    if (child.nodeValue !== text) child.nodeValue = text;
    if (child === next) next = next.nextSibling;
    else parent.insertBefore(child, next);
  }
}
