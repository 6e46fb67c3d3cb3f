import { createContext, type ReactElement, type ReactNode, use, useDeferredValue } from "react";
import { Router } from "wouter";
import { navigate, useHashLocation } from "wouter/use-hash-location";

/** The address while the first page is loading. */
export const NO_ADDRESS = "/loading";

const ShownAddress = createContext(NO_ADDRESS);
const useShownLocation = (): [string, typeof navigate] => [use(ShownAddress), navigate];
const toHref = (address: string): string => `#${address}`;

/**
 * Keeps a page on the screen until the next one is ready. A placeholder in between would be slower,
 * because React shows it for at least 300 ms.
 */
export function DeferredRouter({ children }: { readonly children: ReactNode }): ReactElement {
  const [wanted] = useHashLocation();
  const shown = useDeferredValue(wanted, NO_ADDRESS);
  return (
    <ShownAddress value={shown}>
      {shown !== wanted && <div className="loading-bar" role="progressbar" aria-label="Loading" />}
      <Router hook={useShownLocation} hrefs={toHref}>
        {children}
      </Router>
    </ShownAddress>
  );
}
