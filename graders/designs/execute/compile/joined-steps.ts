import type { AccessNode, ListingNode } from "../../model/listing.ts";

/**
 * Puts steps into a block if their labels join them: `a + b`, and a step "in the previous transaction". They are one
 * transaction, or one script if they are said to be one atomic command.
 * @param joins whether a step runs, and is in no transaction or script of its own
 */
export function withJoinedSteps(
  nodes: readonly ListingNode[],
  joins: (node: AccessNode) => boolean,
): ListingNode[] {
  const groups: ListingNode[][] = [];
  for (const node of nodes) {
    const at = groups.findLastIndex(([first]) => first?.kind !== "check");
    const first = groups[at]?.[0];
    const continues =
      node.kind === "access" &&
      first?.kind === "access" &&
      first.to === node.to &&
      (groups[at]?.at(-1)?.line === node.line || node.attributes.commit === "together");
    if (continues) groups.push([...groups.splice(at).flat(), node]);
    else groups.push([node]);
  }
  return groups.flatMap((group) => {
    const steps = group.filter((it) => it.kind === "access").filter(joins);
    const [first, second] = steps;
    if (first === undefined || second === undefined) return group;
    const isRedis = first.statement.kind === "script" || first.statement.language === "redis";
    const isAtomic = steps.some(({ attributes }) => attributes.guard === "atomic");
    if (isRedis && !isAtomic) return group;
    const label = isRedis ? "atomic script" : "transaction";
    const { line } = first;
    return {
      kind: "block",
      keyword: "critical",
      line,
      branches: [{ line, label, test: "always", nodes: group }],
    };
  });
}
