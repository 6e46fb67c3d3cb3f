import { type ReactElement, useEffect, useState } from "react";
import { Link } from "wouter";
import { Banner } from "../../../ui/parts/banner.tsx";
import { Button } from "../../../ui/parts/button.tsx";
import { StorageWarning } from "../../pages/storage/storage-warning.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { CRASHED_KATA } from "./crash-mark.ts";
import { keepOfflineCopy } from "./offline-copy.ts";
import { useWhenIdle } from "./use-when-idle.ts";
import { Floating } from "../../controls/floating.tsx";

/** What only the static site has to say, above every page. */
export function SiteNotices(): ReactElement {
  const [crashed, setCrashed] = useState(CRASHED_KATA);
  const [update, setUpdate] = useState<() => void>();
  const whenIdle = useWhenIdle();
  useEffect(() => {
    keepOfflineCopy(whenIdle, (apply) => setUpdate(() => apply)).catch(() => {});
  }, [whenIdle]);
  return (
    <Floating>
      {crashed !== undefined && (
        <Banner tone="warn" role="alert">
          <p>
            <strong>This tab crashed while your code was running.</strong> Your{" "}
            <Link href={ADDRESS.kata(crashed)}>code for {crashed}</Link> was saved first. It
            probably ran out of memory: look for a loop that adds to a list or a map without end.
          </p>
          <Button onClick={() => setCrashed(undefined)}>Close</Button>
        </Banner>
      )}
      {update !== undefined && (
        <Banner role="status">
          <p>
            <strong>A newer version of this site is ready.</strong> Your work stays as it is.
          </p>
          <Button variant="primary" onClick={update}>
            Update now
          </Button>
          <Button onClick={() => setUpdate(undefined)}>Later</Button>
        </Banner>
      )}
      <StorageWarning />
    </Floating>
  );
}
