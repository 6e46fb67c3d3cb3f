import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/networking/dhcp-lease-pool/stub.ts";

export function reuseCases({ LeasePool }: Pick<typeof Stub, "LeasePool">): WorkedCases {
  return {
    "at a real date, 12,000 leases are renewed in reverse, expire together and go to new clients":
      () => {
        const size = awkward.PAST_CAPS.batch;
        const clock = new VirtualClock(1_700_000_000_000);
        const pool = new LeasePool({ clock, size, leaseMs: 100 });
        for (const i of upTo(size)) pool.acquire(`old${i}`);
        for (const i of upTo(size)) {
          const address = size - 1 - i;
          equal(pool.renew(`old${address}`, address)?.address, address, "the renewed address");
        }
        clock.advance(100);
        for (const i of upTo(size))
          equal(pool.acquire(`new${i}`)?.address, i, "the address of the next new client");
      },
  };
}
