import type { ReactNode } from "react";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { useCourses } from "../../data/use-courses.ts";

/** The way from a course's task to its drills. The plan brings those of our own systems. */
export function CourseFlawsLink({ slug }: { readonly slug: string }): ReactNode {
  const task = useCourses()
    .flatMap(({ tasks }) => tasks)
    .find((it) => it.slug === slug);
  if (task?.hasFlaws !== true) return null;
  return (
    <ButtonLink variant="quiet" size="small" href={ADDRESS.systemFlaws(slug)}>
      Find the flaw
    </ButtonLink>
  );
}
