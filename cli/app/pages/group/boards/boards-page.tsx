import type { ReactElement } from "react";
import { Link, useRoute } from "wouter";
import { ADDRESS } from "../../../../workspace/api/addresses.ts";
import { useData } from "../../../data/use-workspace.ts";
import { SpoilerGate } from "../../designs/spoiler-gate.tsx";
import { useSystem } from "../../designs/use-system.ts";
import { GroupBoards } from "./group-boards.tsx";

/** The members' designs of one system, side by side. */
export function BoardsPage({ slug }: { readonly slug: string }): ReactElement {
  const { title } = useSystem(slug).system;
  const { hasTried, entries } = useData(["group designs", slug], ({ group }) =>
    group.designs({ system: slug }),
  );
  const [, focus] = useRoute("/group/designs/:slug/:key/:part");
  if (entries.length > 0)
    return (
      <SpoilerGate slug={slug} hasTried={hasTried}>
        <GroupBoards slug={slug} entries={entries} focus={focus ?? undefined} />
      </SpoilerGate>
    );
  return (
    <div className="page designs-page">
      <title>{`${title}: the group's designs · kata`}</title>
      <h1>Nobody has shared a design of {title} yet</h1>
      <p className="lead">
        A design appears here once its owner includes it in their share, on the Group page.
      </p>
      <div className="row">
        <Link className="button primary" href={ADDRESS.design(slug)}>
          Design it yourself
        </Link>
        <Link className="button" href={ADDRESS.group}>
          Back to the group
        </Link>
      </div>
    </div>
  );
}
