import { type ReactNode, use } from "react";
import { RoundContext } from "./use-round.ts";

export function InterviewTab({ isActive }: { readonly isActive: boolean }): ReactNode {
  return isActive && use(RoundContext)?.interviewTab;
}
