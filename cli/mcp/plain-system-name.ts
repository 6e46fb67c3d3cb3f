import type { DesignSummary } from "../workspace/api/designs.ts";

/** `pastebin` for a pack's `acme/pastebin`. Any other name is returned as it is. */
export function plainSystemName(name: string, designs: readonly DesignSummary[]): string {
  const named = designs.find(({ slug, pack }) => pack && `${pack.namespace}/${slug}` === name);
  return named?.slug ?? name;
}
