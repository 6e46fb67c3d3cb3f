/** Worked cases of `sso-session`, for inputs that are too large or too rare to draw. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/security/sso-session/stub.ts";
import { assertionFor, optionsOf, SETUP, signIn } from "./logins.ts";

export function skewCases({ ServiceProvider }: Pick<typeof Stub, "ServiceProvider">): WorkedCases {
  return {
    "only the skew admits an assertion whose window is empty and 2 ms ahead; its session lasts 25 ms from now":
      () => {
        for (const [spId, subject] of [
          ["Mail", "Ann"],
          ["https://a.example/", " é "],
          ["10", "0"],
        ] as const) {
          const clock = new VirtualClock();
          const sp = new ServiceProvider({ ...optionsOf(SETUP, clock), spId });
          const login = sp.consume("a", {
            ...assertionFor("a", sp.startLogin("a"), 2),
            notOnOrAfter: 2,
            audience: spId,
            subject,
          });
          equal(login.ok, true, `whether the login to ${spId} succeeds`);
          for (const atMs of [9, 18, 24, 25]) {
            clock.set(atMs);
            equal(
              login.ok && sp.user(login.sessionId),
              atMs < 25 ? subject : null,
              `the user at ${atMs} ms`,
            );
          }
        }
      },
  };
}

export function memoryCases({
  ServiceProvider,
}: Pick<typeof Stub, "ServiceProvider">): WorkedCases {
  return {
    "one browser opens 1,100 requests and answers all; its logout is followed by 12,000 others":
      () => {
        const sp = new ServiceProvider(optionsOf(SETUP, { now: () => 0 }));
        const sessions = Array.from(upTo(1_100), () => sp.startLogin("a")).map((request) =>
          signIn(sp, "a", request),
        );
        const countLive = (): number => sessions.filter((id) => sp.user(id) !== null).length;
        equal(countLive(), 1_100, "live sessions before the logout");
        sp.logout("idp-a");
        for (const i of upTo(12_000)) sp.logout(`idp-${i}`);
        equal(countLive(), 0, "live sessions after the logouts");
        equal(signIn(sp, "a", sp.startLogin("a")), "refused", "one more login");
      },
  };
}

export function idleCases({ ServiceProvider }: Pick<typeof Stub, "ServiceProvider">): WorkedCases {
  return {
    "with an idleMs of 3e9, a use 1 ms after the login counts": () => {
      const clock = new VirtualClock();
      const sp = new ServiceProvider(optionsOf({ ...SETUP, idleMs: 3e9, absoluteMs: 1e12 }, clock));
      const session = signIn(sp, "a", sp.startLogin("a"));
      for (const atMs of [1, 3e9, 6e9]) {
        clock.set(atMs);
        equal(sp.user(session), atMs < 6e9 ? "ann" : null, `the user at ${atMs} ms`);
      }
    },
  };
}
