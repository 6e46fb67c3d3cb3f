/** The requests that scripts name in words, and a wrapper that remembers each user's code and token. */
import { FRAGILE_TEXT } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/security/oauth-pkce/stub.ts";

export interface Setup {
  codeTtlMs: number;
  tokenTtlMs: number;
}

const s256 = (text: string): string => String(hash32(text, 1)).padStart(43, "H");
const verifierOf = (length: number): string => "made-up_verifier.~".padEnd(length, "0");

export const APP = { clientId: "tax", redirectUri: "https://tax.example/cb" };
const challenge = { codeChallenge: s256(verifierOf(43)) };
const method = { codeChallengeMethod: "S256" };
export const REQUEST = { ...APP, ...challenge, ...method, state: "s1" };
export const PROOF = { ...APP, codeVerifier: verifierOf(43) };
const ofLengths = <T>(make: (verifier: string) => T) =>
  Object.fromEntries(
    [42, 128, 129].map((length) => [`verifier of ${length}`, make(verifierOf(length))]),
  );

export const AUTHORIZE: Record<string, Stub.AuthorizeRequest> = {
  correct: REQUEST,
  "no state": { ...APP, ...challenge, ...method },
  "empty state": { ...REQUEST, state: "" },
  "state with escapes": { ...REQUEST, state: FRAGILE_TEXT },
  "second URI of tax": { ...REQUEST, redirectUri: "https://tax.example/app" },
  "unknown client": { ...REQUEST, clientId: "eve" },
  "URI of shop": { ...REQUEST, redirectUri: "https://shop.example/cb" },
  "URI with /x added": { ...REQUEST, redirectUri: `${APP.redirectUri}/x` },
  "URI with ?x added": { ...REQUEST, redirectUri: `${APP.redirectUri}?x` },
  "URI cut short": { ...REQUEST, redirectUri: "https://tax.example/" },
  "URI in capitals": { ...REQUEST, redirectUri: APP.redirectUri.toUpperCase() },
  "unknown URI and no challenge": { ...APP, redirectUri: "https://eve.example/cb" },
  "no challenge": { ...APP, ...method, state: "s1" },
  "empty challenge": { ...REQUEST, codeChallenge: "" },
  "plain method": { ...REQUEST, codeChallengeMethod: "plain" },
  "no method": { ...APP, ...challenge, state: "s1" },
  ...ofLengths((verifier) => ({ ...REQUEST, codeChallenge: s256(verifier) })),
};

export const TOKEN: Record<string, Omit<Stub.TokenRequest, "code">> = {
  correct: PROOF,
  "wrong verifier": { ...PROOF, codeVerifier: "W".repeat(43) },
  "no verifier": APP,
  "challenge as verifier": { ...PROOF, codeVerifier: challenge.codeChallenge },
  "second URI of tax": { ...PROOF, redirectUri: "https://tax.example/app" },
  "client shop": { ...PROOF, clientId: "shop" },
  ...ofLengths((codeVerifier) => ({ ...PROOF, codeVerifier })),
};

export function optionsOf(
  setup: Setup,
  clock: Stub.Clock,
  unused?: Set<string>,
): Stub.ServerOptions {
  let count = 0;
  const randomId = () => {
    const id = `made-up-${count++}`;
    unused?.add(id);
    return id;
  };
  const clients = [
    { id: "tax", redirectUris: [APP.redirectUri, "https://tax.example/app"] },
    { id: "shop", redirectUris: ["https://shop.example/cb"] },
  ];
  return { ...setup, clock, randomId, s256, clients };
}

export function byUser(it: typeof Stub, setup: Setup, clock: Stub.Clock): object {
  const unused = new Set<string>();
  const server = new it.AuthorizationServer(optionsOf(setup, clock, unused));
  const latest = { code: new Map<string, string>(), token: new Map<string, string>() };
  const keep = (kind: "code" | "token", user: string, id: string) => {
    latest[kind].set(user, id);
    return unused.delete(id) ? "fresh" : id;
  };
  return {
    authorize: (user: string, how: string) => {
      const result = Object.entries(server.authorize({ ...AUTHORIZE[how]! }, user));
      return Object.fromEntries(
        result
          .filter(([, value]) => value !== undefined)
          .map(([name, value]) => [
            name,
            name === "code" ? keep("code", user, String(value)) : value,
          ]),
      );
    },
    token: (user: string, how: string) => {
      const token = server.token({ ...TOKEN[how]!, code: latest.code.get(user) ?? "unknown" });
      return typeof token === "string" ? keep("token", user, token) : token;
    },
    introspect: (user: string, kind: "code" | "token") =>
      server.introspect(latest[kind].get(user) ?? "unknown"),
  };
}
