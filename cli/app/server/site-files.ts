import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { CONTENTS_FILE, type SiteContents } from "../../workspace/api/site-contents.ts";
import { builtFiles } from "./built-files.ts";
import { mountOf, siteBundles, type SiteLibrary } from "./site-bundles.ts";

const SERVICE_WORKER = "service-worker.js";
const NOTICES = "THIRD_PARTY_NOTICES";
/** The files of the app that only `kata open` and the CLI's reports use. */
const NOT_FOR_SITE = ["index.html", "main.js", "reports.css"];

/** Every file of the static site, by its address. The same library always gives the same files. */
export async function siteFiles(library: SiteLibrary): Promise<Map<string, Buffer>> {
  const app = builtFiles("app").filter(([name]) => !NOT_FOR_SITE.includes(name));
  const own = builtFiles("site");
  const files = new Map([...app, ...own]);
  const bundles: Record<string, string[]> = {};
  for (const [name, bundle] of await siteBundles(library)) {
    const content = Buffer.from(JSON.stringify(bundle));
    const address = `contents/${name}.${hashOf([content])}.json`;
    files.set(address, content);
    bundles[address] = Object.keys(bundle);
  }
  const packs = library.packs.map(({ namespace }) => namespace);
  const contents: SiteContents = { root: mountOf(library.root), packs, bundles };
  files.set(CONTENTS_FILE, Buffer.from(JSON.stringify(contents)));

  const site = {
    version: hashOf(files.values()),
    files: [...files.keys()].filter((name) => name !== SERVICE_WORKER && name !== NOTICES),
  };
  const script = `const SITE = ${JSON.stringify(site)};\n${files.get(SERVICE_WORKER)?.toString()}`;
  const notices = [...app, ...own].flatMap(([name, text]) => (name === NOTICES ? [text] : []));
  return (
    files
      .set(SERVICE_WORKER, Buffer.from(script))
      .set(NOTICES, Buffer.from(notices.join("\n")))
      .set("LICENSE", readFileSync(join(PACKAGE_ROOT, "LICENSE")))
      // Otherwise GitHub Pages would run a branch through Jekyll.
      .set(".nojekyll", Buffer.of())
  );
}

function hashOf(contents: Iterable<Buffer>): string {
  const hash = createHash("sha256");
  for (const content of contents) hash.update(content);
  return hash.digest("hex").slice(0, 8);
}
