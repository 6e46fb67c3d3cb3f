import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { useWorkspace } from "../data/use-workspace.ts";
import { ButtonLink } from "./button-link.tsx";

/** Leads from the end of a step back to the plan. It shows nothing to a user who has no plan. */
export function PlanLink(): ReactNode {
  const { plan } = useWorkspace();
  const { data } = useQuery({ queryKey: ["plan", "today"], queryFn: () => plan.today() });
  return (
    data?.plan && (
      <ButtonLink variant="primary" href={ADDRESS.today}>
        Back to Today
      </ButtonLink>
    )
  );
}
