/**
 * A code is a record of all that its request said. It stays after its one try, so that a replay
 * is recognized, and its token points to it. `authorize` searches the registered clients, and the
 * other calls take constant time.
 */
import type {
  AuthorizeRequest,
  AuthorizeResult,
  ServerOptions,
  TokenRequest,
} from "../../../katas/security/oauth-pkce/stub.ts";

interface Grant {
  readonly user: string;
  readonly request: AuthorizeRequest;
  readonly expiresAt: number;
  tries: number;
}

export class AuthorizationServer {
  readonly #options: ServerOptions;
  readonly #codes = new Map<string, Grant>();
  readonly #tokens = new Map<string, { grant: Grant; expiresAt: number }>();

  constructor(options: ServerOptions) {
    const clients = options.clients.map((c) => ({ ...c, redirectUris: [...c.redirectUris] }));
    this.#options = { ...options, clients };
  }

  authorize(request: AuthorizeRequest, user: string): AuthorizeResult {
    const { clock, randomId, clients, codeTtlMs } = this.#options;
    const { clientId, redirectUri, state, codeChallenge, codeChallengeMethod } = request;
    const client = clients.find(({ id }) => id === clientId);
    if (!client?.redirectUris.includes(redirectUri)) return { errorPage: true };
    if (!codeChallenge || codeChallengeMethod !== "S256") {
      return { redirectTo: redirectUri, state, error: "invalid_request" };
    }
    const code = randomId();
    const expiresAt = clock.now() + codeTtlMs;
    this.#codes.set(code, { user, request: { ...request }, expiresAt, tries: 0 });
    return { redirectTo: redirectUri, state, code };
  }

  token({ clientId, redirectUri, code, codeVerifier }: TokenRequest): string | null {
    const { clock, randomId, s256, tokenTtlMs } = this.#options;
    const grant = this.#codes.get(code);
    if (!grant || grant.request.clientId !== clientId) return null;
    grant.tries += 1;
    if (grant.tries > 1) return null;
    if (clock.now() >= grant.expiresAt) return null;
    if (redirectUri !== grant.request.redirectUri) return null;
    if (!codeVerifier) return null;
    if (codeVerifier.length < 43 || codeVerifier.length > 128) return null;
    if (s256(codeVerifier) !== grant.request.codeChallenge) return null;
    const token = randomId();
    this.#tokens.set(token, { grant, expiresAt: clock.now() + tokenTtlMs });
    return token;
  }

  introspect(accessToken: string): { user: string; clientId: string } | null {
    const found = this.#tokens.get(accessToken);
    if (!found || this.#options.clock.now() >= found.expiresAt) return null;
    const { user, request, tries } = found.grant;
    // A second try was a replay, which revokes the token.
    if (tries > 1) return null;
    return { user, clientId: request.clientId };
  }
}
