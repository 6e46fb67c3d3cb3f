import { expect, test } from "vitest";
import { edgeAccepts, GeoBlocker } from "./stub.ts";

const blockerAt = (nowMs: number): GeoBlocker =>
  new GeoBlocker({
    clock: { now: () => nowMs },
    trustedProxies: ["10.0.0.1"],
    ranges: [{ first: "192.0.2.0", last: "192.0.2.99", country: "FR", isVpn: false }],
    licenses: [{ titleId: "film", countries: ["FR"], fromMs: 0, untilMs: 10 }],
  });

test("locates an address", () => {
  expect(blockerAt(0).decide("film", "192.0.2.99", "")).toBe("allowed");
  expect(blockerAt(0).decide("film", "192.0.2.100", "")).toBe("unknown-location");
});

test("refuses once the license has ended", () => {
  expect(blockerAt(10).decide("film", "192.0.2.7", "")).toBe("not-licensed");
});

test("issues a pass for one address, which ends with the license", () => {
  const sign = (text: string): string =>
    text.replaceAll(/./gs, (it) => it.charCodeAt(0).toString(16));
  const pass = blockerAt(0).issuePass("film", "192.0.2.7", 60, sign)!;
  const request = { titleId: "film", viewerIp: "192.0.2.7", nowMs: 9 };
  expect(edgeAccepts(pass, request, sign)).toBe(true);
  expect(edgeAccepts(pass, { ...request, nowMs: 10 }, sign)).toBe(false);
  expect(edgeAccepts(pass, { ...request, viewerIp: "203.0.113.9" }, sign)).toBe(false);
});

test("believes the header only from a trusted proxy", () => {
  expect(blockerAt(0).decide("film", "10.0.0.1", "192.0.2.7")).toBe("allowed");
  expect(blockerAt(0).decide("film", "203.0.113.9", "192.0.2.7")).toBe("unknown-location");
});
