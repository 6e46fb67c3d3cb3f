/** Worked cases of `jwt-verifier`, for inputs that are too large or too rare to draw. */
import { equal, holds, neighbors, stringify, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/security/jwt-verifier/stub.ts";
import { good, optionsAt, tokenOf } from "./tokens.ts";

export function keyChoiceCases({ verifyJwt }: Pick<typeof Stub, "verifyJwt">): WorkedCases {
  return {
    "an alg that only resembles that of a key": () => {
      for (const alg of neighbors("RS256")) {
        equal(
          verifyJwt(tokenOf({ ...good, header: { alg, kid: "k1" } }), optionsAt(good)),
          { ok: false, error: "unknown-key" },
          `the verdict for ${JSON.stringify(alg)}`,
        );
      }
    },
    "a kid that only resembles that of a key": () => {
      for (const kid of [null, 0, false, ["k1"], ...neighbors("k1")]) {
        const token = tokenOf({ ...good, header: { alg: "RS256", kid: kid as string } });
        equal(
          verifyJwt(token, optionsAt(good)),
          { ok: false, error: "unknown-key" },
          `the verdict for ${JSON.stringify(kid)}`,
        );
      }
    },
  };
}

export function signatureCases({ verifyJwt }: Pick<typeof Stub, "verifyJwt">): WorkedCases {
  return {
    "a good token after one small edit": () => {
      for (const token of neighbors(tokenOf(good))) {
        const verdict = verifyJwt(token, optionsAt(good));
        // Which check notices the edit may depend on how strictly the parts are read.
        holds(!verdict.ok, `the verdict for ${stringify(token)}`, "an error", stringify(verdict));
      }
    },
    "150 keys share a kid, and the last one signed a good token": () => {
      for (const [alg, kid, issuer, audience] of [
        ["ES256", "", "https://Login.example/", "Mail"],
        ["EdDSA", "7", "a b", "a,b"],
        ["PS512", "K", "é", "10"],
      ] as const) {
        const keys = Array.from({ length: 150 }, (_, i) => ({
          kid,
          alg,
          material: `made-up-${i}`,
        }));
        const claims = { iss: issuer, aud: audience, exp: 1000 };
        for (const header of [{ alg, kid }, { alg }])
          equal(
            verifyJwt(tokenOf({ ...good, header, claims, signedWith: "149" }), {
              ...optionsAt(good),
              keys: [...keys],
              issuer,
              audience,
            }),
            { ok: true, claims },
            `the verdict for ${JSON.stringify(header)}`,
          );
      }
    },
  };
}
