import type { ReactElement } from "react";
import { clockText, friendTime, type Session } from "../../../../../graders/rounds/index.ts";
import { useEpoch } from "../../../friend/use-epoch.ts";

export function FriendClock({ session }: { readonly session: Session }): ReactElement {
  const { totalMs, isPaused } = session;
  const elapsedMs = friendTime(session, useEpoch());
  return (
    <p role="timer" className="friend-clock" data-tone={elapsedMs > totalMs ? "warn" : undefined}>
      <strong>{clockText(elapsedMs)}</strong> of {clockText(totalMs)}
      {isPaused && ", paused"}
    </p>
  );
}
