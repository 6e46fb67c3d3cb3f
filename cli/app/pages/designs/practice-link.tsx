import type { ReactElement } from "react";
import { Link } from "wouter";
import type { Place, Practice } from "../../../../graders/study/index.ts";
import { anchorOf } from "../../../ui/progress/skills/skill-places.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";

/** Leads to one of the things that a round's report recommends. */
export function PracticeLink({ action, place }: Practice): ReactElement {
  return <Link href={addressOf(place)}>{action}</Link>;
}

function addressOf(place: Place): string {
  switch (place.kind) {
    case "stage":
      return ADDRESS.answerPart(place.system, String(place.number));
    case "walk-through":
      return ADDRESS.ourDesign(place.system);
    case "aloud":
      return ADDRESS.aloudDrills(place.system);
    case "drills":
      return ADDRESS.skillDrills(place.skill);
    case "lesson":
      return place.heading === undefined
        ? ADDRESS.lesson(place.chapter)
        : ADDRESS.lessonSection(place.chapter, anchorOf(place.heading));
    case "kata":
      return ADDRESS.kata(place.slug);
  }
}
