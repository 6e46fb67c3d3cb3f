import { useQueryErrorResetBoundary } from "@tanstack/react-query";
import { type ReactElement, type ReactNode, useRef } from "react";
import { ErrorBoundary, type FallbackProps } from "react-error-boundary";
import { Link, useLocation } from "wouter";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { ErrorNotice } from "../controls/error-notice.tsx";
import { useArrival } from "./use-arrival.ts";

interface Props {
  readonly isOnline: boolean;
  readonly children: ReactNode;
}

/** Holds the current page, or the reason why it cannot be shown. */
export function PageFrame({ isOnline, children }: Props): ReactElement {
  const [address] = useLocation();
  const content = useRef<HTMLElement>(null);
  useArrival(address, content);
  const { reset } = useQueryErrorResetBoundary();
  return (
    <main className="page-frame" tabIndex={-1} ref={content}>
      <ErrorBoundary
        FallbackComponent={FailedPage}
        resetKeys={[address, isOnline]}
        onError={reset}
        onReset={reset}
      >
        {children}
      </ErrorBoundary>
    </main>
  );
}

function FailedPage({ error }: FallbackProps): ReactElement {
  return (
    <div className="page">
      <h1>This page cannot be shown</h1>
      <ErrorNotice error={error as Error} />
      <p>
        <button type="button" onClick={() => location.reload()}>
          Try again
        </button>{" "}
        <Link href={ADDRESS.today}>Go to Today</Link>
      </p>
    </div>
  );
}
