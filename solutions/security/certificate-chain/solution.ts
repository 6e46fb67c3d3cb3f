/**
 * A breadth-first search from the leaf. The first way to a certificate is a shortest one, which is
 * the best for every pathLen above it, so each is visited once. O(n²) comparisons of names.
 */
import type {
  Certificate,
  ChainRequest,
  ChainResult,
} from "../../../katas/security/certificate-chain/stub.ts";

export function validateChain(request: ChainRequest): ChainResult {
  const { leaf, intermediates, roots, host, nowMs, isSignedBy } = request;
  const isCurrent = (c: Certificate) => c.notBefore <= nowMs && nowMs <= c.notAfter;
  if (!isCurrent(leaf)) return { ok: false, error: "not-current" };
  if (!leaf.names.some((name) => matches(name.toLowerCase(), host.toLowerCase()))) {
    return { ok: false, error: "name-mismatch" };
  }

  const trusted = new Set(roots.map((root) => root.id));
  const signers = [...intermediates, ...roots].filter((c) => c.isCa && isCurrent(c));
  const unvisited = new Map(signers.map((c) => [c.id, c]));
  const queue = [{ child: leaf, path: [leaf.id] }];
  for (const { child, path } of queue) {
    if (trusted.has(child.id)) return { ok: true, path };
    for (const parent of unvisited.values()) {
      if (parent.subject !== child.issuer) continue;
      if (path.length - 1 > (parent.pathLen ?? Infinity)) continue;
      if (!isSignedBy(child, parent)) continue;
      unvisited.delete(parent.id);
      queue.push({ child: parent, path: [...path, parent.id] });
    }
  }
  return { ok: false, error: "no-trusted-path" };
}

function matches(name: string, host: string): boolean {
  return name === host || name === host.replace(/^[^.]+\./, "*.");
}
