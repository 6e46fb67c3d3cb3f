/** From here on, the loss of a zone would overload it. That loss adds no data, so disks may be fuller. */
const BUSY = 2 / 3;

interface Gauge {
  readonly share: number;
  readonly level: "calm" | "busy" | "over";
  readonly limit: "load" | "data";
}

/** The limit that a box is nearest to: what it can do, or what it can hold. */
export function gaugeOf(use: number, fullness = 0): Gauge {
  const share = Math.max(use, fullness);
  const level = share > 1 ? "over" : use > BUSY ? "busy" : "calm";
  return { share, level, limit: fullness > use ? "data" : "load" };
}
