/* Keeps one whole version of the site in the browser's cache, so that it works offline. */

/** The export puts this in front of the script, so the script changes whenever the site does. */
declare const SITE: {
  readonly version: string;
  readonly files: readonly string[];
  /** Large files that few visitors need. They are kept once they have been used. */
  readonly onDemand: readonly string[];
};

interface WorkerEvent extends Event {
  readonly request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}

const scope = globalThis as unknown as {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  skipWaiting(): Promise<void>;
  readonly clients: { claim(): Promise<void> };
};

const ROOT = new URL(".", location.href);
/** Sites on one host share the browser's caches. */
const PREFIX = `kata ${ROOT.pathname} `;
const CACHE = PREFIX + SITE.version;
const PARALLEL_DOWNLOADS = 4;

scope.addEventListener("install", (event) => event.waitUntil(fillCache()));
scope.addEventListener("activate", (event) => event.waitUntil(takeOver()));
// The page sends this when the user chooses to update.
scope.addEventListener("message", () => void scope.skipWaiting());
scope.addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  const file = pathname.slice(ROOT.pathname.length) || "index.html";
  const isOurs = origin === ROOT.origin && pathname.startsWith(ROOT.pathname);
  if (isOurs && SITE.files.includes(file)) event.respondWith(answer(file, event.request));
});

async function answer(file: string, request: Request): Promise<Response> {
  const kept = await caches.match(file, { cacheName: CACHE });
  if (kept !== undefined) return kept;
  const response = await fetch(request);
  if (SITE.onDemand.includes(file)) await keep(file, response.clone());
  return response;
}

/** If there is no room for it, the file still works online. */
async function keep(file: string, response: Response | undefined): Promise<void> {
  // Some hosts answer an unknown address with the first page.
  if (response?.ok !== true || response.headers.get("content-type")?.includes("html")) return;
  await (await caches.open(CACHE)).put(file, response).catch(() => {});
}

/** A file that an earlier version has kept, or that the page used before this worker ran. */
async function findUsed(file: string): Promise<Response | undefined> {
  const withoutNetwork = { cache: "only-if-cached", mode: "same-origin" } as const;
  return (await caches.match(file)) ?? (await fetch(file, withoutNetwork).catch(() => undefined));
}

/** If a file is missing, this fails, and the version before stays in use. */
async function fillCache(): Promise<void> {
  const cache = await caches.open(CACHE);
  const left = SITE.files.filter((file) => !SITE.onDemand.includes(file));
  const work = async (): Promise<void> => {
    for (let file = left.pop(); file !== undefined; file = left.pop())
      await cache.put(file, await obtain(file));
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work));
}

async function obtain(file: string): Promise<Response> {
  // A bundle is named after its content, so an update downloads only those that changed.
  const known = file.startsWith("contents/") ? await caches.match(file) : undefined;
  const response = known ?? (await fetch(file, { cache: "no-cache" }));
  if (!response.ok) throw new Error(`${file}: ${response.status}`);
  // Some hosts redirect index.html, and a browser refuses such a response for a page.
  return response.redirected ? new Response(response.body, response) : response;
}

async function takeOver(): Promise<void> {
  for (const file of SITE.onDemand) await keep(file, await findUsed(file));
  const names = await caches.keys();
  const outdated = names.filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all(outdated.map((name) => caches.delete(name)));
  await scope.clients.claim();
}
