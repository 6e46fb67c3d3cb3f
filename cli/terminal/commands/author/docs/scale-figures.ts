import { createHash } from "node:crypto";
import { CAPACITIES, loadSystem, PRICES } from "../../../../../graders/designs/index.ts";
import {
  extrapolate,
  figuresHash,
  formatManifest,
  playReference,
} from "../../../../../graders/katas/index.ts";
import {
  JOBS_PER_INSTANCE,
  type Kata,
  KataError,
  type KataManifest,
} from "../../../../../graders/model/index.ts";
import { fullLoad } from "./full-load.ts";

/**
 * Refreshes `scaleFigures` in the text of kata.json: the worksheet's full load, and the resources that the reference
 * solution needs for it. Storing them saves each grade from opening the worksheet and running the reference.
 */
export async function refreshScaleFigures(page: string, kata: Kata): Promise<string> {
  const { scale, scaleFigures } = kata.manifest;
  if (scale === undefined) return page;
  const invalid = (why: string): KataError =>
    new KataError("manifest-invalid", {
      slug: kata.manifest.slug,
      file: kata.paths.manifest,
      why: `scale: ${why}`,
    });
  const load = fullLoad(scale, loadSystem(kata.root, scale.worksheet), invalid);
  const inputs = JSON.stringify([figuresHash(kata), load, CAPACITIES, PRICES, JOBS_PER_INSTANCE]);
  const hash = createHash("sha256").update(inputs).digest("hex").slice(0, 12);
  if (scaleFigures?.hash === hash) return page;
  const needed = load.methods.flatMap(({ method, act, hot }) => [
    { method, act },
    { method, act: hot?.act ?? act },
  ]);
  const loadTests = await playReference(kata, [...new Set(needed.map(({ act }) => act))]);
  for (const { method, act } of needed) {
    if (loadTests.get(act)?.usage?.some((it) => it.method === method) === true) continue;
    throw invalid(`"${act}" is not a load test that calls ${method}`);
  }
  const ours = extrapolate(load, (loadTest) => loadTests.get(loadTest)?.usage)?.yours;
  if (ours === undefined) throw invalid("name at least one method");
  const manifest = JSON.parse(page) as KataManifest;
  return formatManifest({ ...manifest, scaleFigures: { hash, load, ours } });
}
