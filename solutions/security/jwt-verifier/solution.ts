/**
 * The header only selects among our keys, and no claim is believed before the signature holds.
 * Each check says what must be true, so a missing claim fails it, except for the optional `nbf`.
 * Finding the candidate keys takes O(keys) time.
 */
import type {
  JwtError,
  Verdict,
  VerifyOptions,
} from "../../../katas/security/jwt-verifier/stub.ts";

/** Nothing is known of a field until it has been checked. */
type Fields = Partial<Record<"alg" | "kid" | "crit" | "iss" | "aud" | "exp" | "nbf", unknown>>;

export function verifyJwt(token: string, options: VerifyOptions): Verdict {
  const { keys, issuer, audience, nowMs, skewSec, decode, verify } = options;
  const parts = token.split(".");
  if (parts.length !== 3) return refuse("malformed");
  const [head, body, signature] = parts as [string, string, string];
  const header = parse(head, decode);
  const claims = parse(body, decode);
  if (!header || !claims || "crit" in header) return refuse("malformed");

  const named = keys.filter((key) => header.kid === undefined || key.kid === header.kid);
  const candidates = named.filter((key) => key.alg === header.alg);
  if (candidates.length === 0) return refuse("unknown-key");
  const signed = `${head}.${body}`;
  const genuine = candidates.some((key) => verify(key.alg, key.material, signed, signature));
  if (!genuine) return refuse("bad-signature");

  const { iss, aud, exp, nbf = -Infinity } = claims;
  if (iss !== issuer) return refuse("wrong-issuer");
  if (!(Array.isArray(aud) ? aud : [aud]).includes(audience)) return refuse("wrong-audience");
  const now = nowMs / 1000;
  if (typeof exp !== "number" || now >= exp + skewSec) return refuse("expired");
  if (typeof nbf !== "number" || now < nbf - skewSec) return refuse("not-yet-valid");
  return { ok: true, claims };
}

function refuse(error: JwtError): Verdict {
  return { ok: false, error };
}

function parse(part: string, decode: (part: string) => string): Fields | null {
  try {
    const value = JSON.parse(decode(part));
    return typeof value === "object" && !Array.isArray(value) ? value : null;
  } catch {
    return null;
  }
}
