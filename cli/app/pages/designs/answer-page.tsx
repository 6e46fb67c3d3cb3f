import type { ReactElement } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { useSheet } from "../../whiteboard/state/use-sheet.ts";
import { WhiteboardView } from "../../whiteboard/whiteboard-view.tsx";
import { useSystem } from "./use-system.ts";

/** Our design of a system, to run and break. */
export function AnswerPage({ slug }: { readonly slug: string }): ReactElement {
  const page = useSystem(slug, "answers");
  const sheet = useSheet(page.markdown);
  return (
    <WhiteboardView page={page} sheet={sheet}>
      <title>{`${page.system.title}: our answer · kata`}</title>
      <span className="save-status">Try to break it. Changes here are not saved.</span>
      <Link className="button" href={ADDRESS.design(slug)}>
        Back to your design
      </Link>
    </WhiteboardView>
  );
}
