import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Fleet } from "../fleet.ts";
import { ServeError } from "../plan.ts";
import { RequestMeter } from "./request-meter.ts";
import { Router } from "./router.ts";
import { answer, type Site } from "./routes.ts";
import { serveSockets } from "./sockets.ts";
import { whyPortFails } from "./why-port-fails.ts";

/** A server that is listening. */
export interface Listening {
  readonly port: number;
  close(): void;
}

/**
 * Puts a fleet behind HTTP and WebSocket, for this machine only. With port 0, any free one is used.
 * @throws ServeError `port-unusable`
 */
export async function listen(plan: Site["plan"], fleet: Fleet, port: number): Promise<Listening> {
  const site = { plan, fleet, router: new Router(fleet), meter: new RequestMeter() };
  const server = createServer((request, response) => void answer(site, request, response));
  const dropSockets = serveSockets(server, plan, site.router, site.meter);
  try {
    await once(server.listen({ port, host: "127.0.0.1", backlog: 4_096 }), "listening");
  } catch (error) {
    throw new ServeError("port-unusable", { port: String(port), why: whyPortFails(error) });
  }
  return {
    port: (server.address() as AddressInfo).port,
    close() {
      server.close().closeAllConnections();
      dropSockets();
    },
  };
}
