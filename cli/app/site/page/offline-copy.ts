/** The first page gets the connection to itself for this long. */
const DELAY_MS = 2_000;

/**
 * Has the service worker download the whole site. Where a browser refuses that, the site works online.
 * @param onUpdate called when a newer version is ready, with a function that switches all tabs to it
 * @returns a function that calls the download off, unless it has begun
 */
export function keepOfflineCopy(onUpdate: (update: () => void) => void): () => void {
  const register = async (): Promise<void> => {
    const { serviceWorker } = navigator;
    let isControlled = serviceWorker.controller !== null;
    serviceWorker.addEventListener("controllerchange", () => {
      // The files of this page's version are gone now. Unsaved edits survive a reload.
      if (isControlled) location.reload();
      isControlled = true;
    });
    const registration = await serviceWorker.register("service-worker.js");
    const offer = (): void => {
      const { waiting, active } = registration;
      if (waiting !== null && active !== null) onUpdate(() => waiting.postMessage("take over"));
    };
    const follow = (): void => registration.installing?.addEventListener("statechange", offer);
    registration.addEventListener("updatefound", follow);
    follow();
    offer();
  };
  const timer = setTimeout(() => void register().catch(() => {}), DELAY_MS);
  return () => clearTimeout(timer);
}
