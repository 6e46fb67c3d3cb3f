import type { ReactElement } from "react";
import { OTHER_DESIGNS } from "../../../../graders/rounds/index.ts";
import { Banner } from "../../../ui/parts/banner.tsx";
import { GuideBoard } from "./guide-board.tsx";
import { useGuide } from "./guide-context.ts";
import { StoryStages } from "./story-stages.tsx";

export function OurDesign(): ReactElement {
  const { guide, page, story } = useGuide();
  return (
    <>
      <Banner>
        <p>{OTHER_DESIGNS}</p>
      </Banner>
      <GuideBoard page={page} sheet={page.markdown} label="Our design" />
      {story && (
        <>
          <h2>Why it looks like this</h2>
          <StoryStages story={story} hasBoards />
        </>
      )}
      <h2>Our tables</h2>
      <pre>{guide.ours.dataModel}</pre>
      <h2>Our API</h2>
      <pre>{guide.ours.api}</pre>
    </>
  );
}
