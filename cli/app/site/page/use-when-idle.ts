import { useQueryClient } from "@tanstack/react-query";
import { useLocation } from "wouter";
import { useStableCallback } from "../../controls/use-stable-callback.ts";
import { NO_ADDRESS } from "../../shell/deferred-router.tsx";

const CHECK_MS = 200;
/** A page loads in several steps, so one idle moment is not yet the end. */
const IDLE_CHECKS = 5;

/** A function that resolves at once if the page is idle, and otherwise when it has been idle for a moment. */
export function useWhenIdle(): () => Promise<void> {
  const queries = useQueryClient();
  const [address] = useLocation();
  const isLoading = useStableCallback(
    (): boolean => address === NO_ADDRESS || queries.isFetching() + queries.isMutating() > 0,
  );
  return useStableCallback(async (): Promise<void> => {
    let idleChecks = isLoading() ? 0 : IDLE_CHECKS;
    while (idleChecks < IDLE_CHECKS) {
      await new Promise((resolve) => setTimeout(resolve, CHECK_MS));
      idleChecks = isLoading() ? 0 : idleChecks + 1;
    }
  });
}
