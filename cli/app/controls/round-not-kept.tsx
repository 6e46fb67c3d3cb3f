import { type ReactNode, useState } from "react";
import { useIsStorageRefused } from "../data/browser-storage.ts";
import { Floating } from "./floating.tsx";

/** For a round that only the browser keeps: says so if the browser refuses. */
export function RoundNotKept(): ReactNode {
  const isRefused = useIsStorageRefused();
  const [isClosed, setClosed] = useState(false);
  if (!isRefused || isClosed) return undefined;
  return (
    <Floating>
      <div className="notice" data-tone="warn" role="alert">
        <p>
          <strong>This browser cannot save this interview.</strong> You can go on, but do not close
          or reload this tab until you are done.
        </p>
        <button type="button" onClick={() => setClosed(true)}>
          Close
        </button>
      </div>
    </Floating>
  );
}
