/* Lets the offline copy wait for the user's own downloads. A lock does that, since an update runs in another worker. */

const LOCK = `kata ${new URL(".", location.href).pathname} is downloading`;
/** A page asks for its files in several steps, so a short gap is not yet the end. */
const QUIET_MS = 1_000;
const POLL_MS = 250;

/** Holds the offline copy back until a moment after this download has ended. It does not delay the download. */
export async function giveWayTo(download: Promise<unknown>): Promise<void> {
  const quiet = download.catch(() => {}).then(() => sleep(QUIET_MS));
  await navigator.locks?.request(LOCK, { mode: "shared" }, () => quiet);
}

export async function waitForUserDownloads(): Promise<void> {
  // A request that waited in the lock's queue would get its turn between two of the user's downloads.
  const isFree = (): Promise<boolean> | undefined =>
    navigator.locks?.request(LOCK, { ifAvailable: true }, (lock) => lock !== null);
  while ((await isFree()) === false) await sleep(POLL_MS);
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
