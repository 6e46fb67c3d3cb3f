/** Worked cases of `secret-lease`, for inputs that are too large or too rare to draw. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/security/secret-lease/stub.ts";

export function crowdCases({ SecretVault }: Pick<typeof Stub, "SecretVault">): WorkedCases {
  return {
    "a token is revoked that has 1,100 children, each with a lease": () => {
      const live = new Set<string>();
      const backend = {
        create: () => {
          const secret = `s${live.size}`;
          live.add(secret);
          return secret;
        },
        destroy: (secret: string) => live.delete(secret),
      };
      const vault = new SecretVault({
        scheduler: new VirtualScheduler(),
        backend,
        ttlMs: 5,
        maxTtlMs: 10,
        retryMs: 3,
      });
      const root = vault.login(100)!;
      if (root !== "") equal(vault.login(5, ""), null, 'a login below the unknown parent ""');
      for (const i of upTo(1_100)) vault.issue(vault.login(1 + i, root)!);
      equal(live.size, 1_100, "the secrets before");
      vault.revokeToken(root);
      equal(live.size, 0, "the secrets that are left");
    },
  };
}
