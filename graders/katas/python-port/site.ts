import type { ESTree } from "rolldown/utils";
import { pythonName } from "../../model/python-names.ts";

/** Where a type is written. `place` is what `python.yaml` calls it: `Bucket.take.cost`. */
export interface Site {
  readonly place: string;
  readonly source: string;
  /** Whether objects here are JSON, as is all that a cluster's node sends or receives. */
  readonly isJson?: boolean;
}

export function inside(site: Site, name: string): Site {
  return { ...site, place: `${site.place}.${pythonName(name)}`.replace(/^\./, "") };
}

export function textOf({ start, end }: ESTree.Span, { source }: Site): string {
  return source.slice(start, end);
}

export function unsupported(node: ESTree.Span, site: Site): never {
  const [code] = textOf(node, site).split("\n");
  throw new Error(
    `Python has no form for \`${code}\` at ${site.place}. Change stub.ts, or delete the python folder`,
  );
}
