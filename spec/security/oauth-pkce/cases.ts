/** Worked cases of `oauth-pkce`, for inputs that are too large or too rare to draw. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/security/oauth-pkce/stub.ts";
import { optionsOf, PROOF, REQUEST } from "./flows.ts";

export function clientCases({
  AuthorizationServer,
}: Pick<typeof Stub, "AuthorizationServer">): WorkedCases {
  return {
    "clients with similar IDs each register one URI, and ask with a method other than S256": () => {
      const ids = ["a", "A", "ab", "1", "01"];
      const uriOf = (id: string): string => `https://apps.example/${id}`;
      const server = new AuthorizationServer({
        ...optionsOf({ codeTtlMs: 10, tokenTtlMs: 20 }, { now: () => 0 }),
        clients: ids.map((id) => ({ id, redirectUris: [uriOf(id)] })),
      });
      for (const clientId of ids)
        for (const redirectUri of ids.map(uriOf))
          for (const [state, codeChallengeMethod] of [
            ["", "s256"],
            ["a b&c", "S512"],
            ["0", ""],
          ] as const) {
            const request = { ...REQUEST, clientId, redirectUri, state, codeChallengeMethod };
            equal(
              server.authorize({ ...request }, "a"),
              redirectUri === uriOf(clientId)
                ? { redirectTo: redirectUri, state, error: "invalid_request" }
                : { errorPage: true },
              `the answer to ${JSON.stringify(request)}`,
            );
          }
    },
  };
}

export function challengeCases({
  AuthorizationServer,
}: Pick<typeof Stub, "AuthorizationServer">): WorkedCases {
  return {
    "the challenge is nearly the hash of the verifier": () => {
      const server = new AuthorizationServer(
        optionsOf({ codeTtlMs: 10, tokenTtlMs: 20 }, { now: () => 0 }),
      );
      const hash = REQUEST.codeChallenge;
      for (const codeChallenge of [
        hash.toLowerCase(),
        `${hash}=`,
        hash.slice(0, -1),
        `${hash.slice(0, -1)}x`,
      ]) {
        const { code } = server.authorize({ ...REQUEST, codeChallenge }, "a") as { code: string };
        equal(
          server.token({ ...PROOF, code }),
          null,
          `the token for the challenge ${codeChallenge} and the hash ${hash}`,
        );
      }
    },
  };
}

export function replayCases({
  AuthorizationServer,
}: Pick<typeof Stub, "AuthorizationServer">): WorkedCases {
  return {
    "a code is redeemed in its last ms, and replayed in its token's last ms, after 12,000 more codes":
      () => {
        const clock = new VirtualClock();
        const server = new AuthorizationServer(optionsOf({ codeTtlMs: 10, tokenTtlMs: 20 }, clock));
        const { code } = server.authorize({ ...REQUEST }, "a") as { code: string };
        clock.set(9);
        const token = server.token({ ...PROOF, code })!;
        clock.set(28);
        for (const i of upTo(12_000)) server.authorize(REQUEST, `u${i}`);
        equal(server.introspect(token)?.user, "a", "the token's user before the replay");
        server.token({ ...PROOF, code });
        equal(server.introspect(token), null, "the token after the replay");
      },
  };
}
