import { useQuery } from "@tanstack/react-query";
import { type ReactElement, useEffect, useState } from "react";
import type { PlanStep } from "../../../../graders/study/index.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { ButtonLink } from "../../controls/button-link.tsx";
import { useWorkspace } from "../../data/use-workspace.ts";

/**
 * The way from a board to our answer. Once the plan's time for this design is used up, it stands
 * out, so that the evening does not go to polishing one design.
 */
export function AnswerLink({ slug }: { readonly slug: string }): ReactElement {
  const { plan } = useWorkspace();
  const { data } = useQuery({ queryKey: ["plan", "today"], queryFn: () => plan.today() });
  const stepOf = (wanted: string): PlanStep | undefined =>
    data?.plan?.steps.find(({ key }) => key === `${wanted} ${slug}`);
  const isAwaited = (stepOf("walk-through")?.state ?? "done") !== "done";
  const minutes = isAwaited ? stepOf("worksheet")?.minutes : undefined;
  const [isTimeUp, setTimeUp] = useState(false);
  useEffect(() => {
    if (minutes === undefined) return undefined;
    const timer = setTimeout(() => setTimeUp(true), minutes * 60_000);
    return () => clearTimeout(timer);
  }, [minutes]);
  return (
    <ButtonLink
      variant={isTimeUp ? "primary" : "quiet"}
      size="small"
      href={ADDRESS.ourDesign(slug)}
    >
      {isTimeUp ? "Time to see our answer" : "See our answer"}
    </ButtonLink>
  );
}
