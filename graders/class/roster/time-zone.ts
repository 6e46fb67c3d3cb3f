import { instantOf } from "../../model/instant.ts";

const MINUTE_MS = 60_000;
const formats = new Map<string, Intl.DateTimeFormat>();

/** This machine's zone, such as Europe/Berlin. */
export function localZone(): string {
  const zone: unknown = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return typeof zone === "string" && isZone(zone) ? zone : "UTC";
}

export function isZone(zone: string): boolean {
  try {
    offsetMsIn(zone, 0);
    return true;
  } catch {
    return false;
  }
}

/** How far a zone's clocks are ahead of UTC at an instant. */
export function offsetMsIn(timeZone: string, instantMs: number): number {
  const format =
    formats.get(timeZone) ?? Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" });
  formats.set(timeZone, format);
  return writtenOffsetMs(format.format(instantMs));
}

/** Whether a time in ISO 8601 is written as a zone's clocks show it. */
export function isWrittenIn(zone: string, time: string): boolean {
  return offsetMsIn(zone, instantOf(time)?.getTime() ?? 0) === writtenOffsetMs(time);
}

function writtenOffsetMs(text: string): number {
  const [, sign, hours = 0, minutes = 0] = /([+-])(\d\d):(\d\d)$/.exec(text) ?? [];
  return (sign === "-" ? -1 : 1) * (60 * Number(hours) + Number(minutes)) * MINUTE_MS;
}
