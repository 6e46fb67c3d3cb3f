import { packageView } from "./package-view.ts";
import { probeLayers } from "./probe-layers.ts";
import {
  LAYERS,
  wrap,
  type Command,
  type Layer,
  type LayerId,
  type Layers,
  type View,
} from "./wrap.ts";

let probed: Layers | undefined;
let ownView: View | undefined;

export interface Sandboxed {
  /** Arguments for node: flags, script, script arguments. */
  readonly args: readonly string[];
  /** What it may read besides this package and its dependencies. */
  readonly readable: View;
  readonly dataMb: number;
}

/** The command line that starts a worker inside every layer that works here and is enabled. */
export function sandbox({ args, readable, dataMb }: Sandboxed): Command {
  ownView ??= packageView();
  const paths = [...ownView.paths, ...readable.paths];
  const links = new Map([...(ownView.links ?? []), ...(readable.links ?? [])]);
  return wrap({ args, view: { paths, links }, dataMb }, sandboxLayers());
}

/**
 * The layers in use, and why the others are not. Each is on wherever it works, unless
 * KATA_PROTECTIONS disables it: `basic` disables all, and `permission,bwrap` all but those two.
 */
export function sandboxLayers(): Layers {
  probed ??= probeLayers();
  const layers = probed;
  const wanted = wantedLayers();
  if (wanted === undefined) return layers;
  const leftOut: Layer = { why: "KATA_PROTECTIONS leaves it out" };
  return Object.fromEntries(
    LAYERS.map((id) => [id, wanted.includes(id) ? layers[id] : leftOut]),
  ) as Record<LayerId, Layer>;
}

/**
 * Whether attempts get the static check before they run. Choosing layers explicitly disables it.
 */
export function isStaticCheckEnabled(): boolean {
  return wantedLayers() === undefined;
}

/**
 * The layers chosen in KATA_PROTECTIONS. An unknown word is treated as a typo and disables nothing.
 */
function wantedLayers(): readonly string[] | undefined {
  const setting = process.env["KATA_PROTECTIONS"] ?? "";
  if (setting === "") return undefined;
  const wanted: readonly string[] = setting === "basic" ? [] : setting.split(",");
  return wanted.every((word) => (LAYERS as readonly string[]).includes(word)) ? wanted : undefined;
}
