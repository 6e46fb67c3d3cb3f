import type { ReactElement } from "react";
import { Link } from "wouter";
import { parseWorksheet } from "../../../../graders/designs/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { WorkspaceError } from "../../../workspace/api/operation.ts";
import type { Workspace } from "../../../workspace/api/workspace.ts";
import { useData } from "../../data/use-workspace.ts";
import { useSheet } from "../../whiteboard/state/use-sheet.ts";
import { WhiteboardView } from "../../whiteboard/whiteboard-view.tsx";
import { unpackSheet } from "../../data/design-link.ts";
import { ShareButton } from "./share-button.tsx";
import { useSystem } from "./use-system.ts";

/** A design from a link, to run and break. It is never saved, so it replaces nothing. */
export function SharedPage({ packed }: { readonly packed: string }): ReactElement {
  const { text, slug } = useData(["shared design", packed], (it) => readLink(it, packed));
  const page = useSystem(slug);
  const sheet = useSheet(text);
  return (
    <WhiteboardView page={page} sheet={sheet} offersGuide={false}>
      <title>{`${page.system.title}: a shared design · kata`}</title>
      <span className="save-status">
        <span className="pill" data-tone="strong">
          Shared, not saved
        </span>{" "}
        Run this design, and try to break it.
      </span>
      <div className="commands">
        <ShareButton sheet={sheet.text} />
        <Link className="button" href={ADDRESS.design(slug)}>
          Go to your own design
        </Link>
      </div>
    </WhiteboardView>
  );
}

async function readLink(
  { designs }: Workspace,
  packed: string,
): Promise<{ text: string; slug: string }> {
  const text = await unpackSheet(packed);
  const slug = parseWorksheet(text).front?.system;
  if (slug !== undefined && (await designs.list()).some((it) => it.slug === slug))
    return { text, slug };
  throw new WorkspaceError({
    code: "bad-link",
    message:
      slug === undefined
        ? "This link holds no design."
        : "This link holds a design for a system that this site does not have.",
    hint: "Ask the sender for a new link.",
  });
}
