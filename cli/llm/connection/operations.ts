import { KataError } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import type { ConnectionApi } from "../../workspace/api/model/connection.ts";
import type { Ask } from "../client/ask.ts";
import type { Connection } from "../client/send-request.ts";

/** The operations that manage the connection, and the way to the model that it names. */
export function openConnection(_ctx: CliContext): { operations: ConnectionApi; ask: Ask } {
  let connection: Connection | undefined;
  return {
    operations: {
      async status() {
        if (connection === undefined) return null;
        const { provider, address, model } = connection;
        return { provider, address, model };
      },
      connect: async (wanted) => void (connection = wanted),
    },
    async ask(request, options) {
      if (connection === undefined) throw new KataError("no-model", {});
      const { sendRequest } = await import("../client/send-request.ts");
      return await sendRequest(connection, request, options);
    },
  };
}
