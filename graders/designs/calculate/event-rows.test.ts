import { expect, test } from "vitest";
import { blockingFindings } from "../../fixtures/blocking-findings.ts";

test.for([
  ["key pk, day pk, amount", "hot-key-writes"],
  ["key pk, day pk, at pk, ip", "hot-key-inserts"],
  ["key pk, day pk, at pk, account", "hot-key-inserts"],
] as const)("a write of each click to (%s) gets %s", ([columns, rule]) => {
  const dataModel = `links(key pk, longUrl)\nclicks(${columns})`;
  const redirect = `Visitor->>Load balancer: redirect
    Load balancer->>Web servers: redirect
    Web servers->>URL store: read links
    Web servers-->>Visitor: [ttl=0s] 302
    Web servers-)Clicks DB: write clicks`;
  expect(blockingFindings("url-shortener", { dataModel, requests: { redirect } })).toContain(rule);
});
