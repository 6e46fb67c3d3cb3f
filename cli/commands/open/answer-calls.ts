import type { WebSocket } from "ws";
import { z } from "zod";
import { KataError } from "../../../graders/index.ts";
import type { AppMessage, ServerMessage } from "../../workspace/api/messages.ts";
import type { Operation, Refusal } from "../../workspace/api/operation.ts";
import type { Operations, Workspace } from "../../workspace/api/workspace.ts";

type AnyOperation = Operation<unknown, unknown, unknown>;

const Message: z.ZodType<AppMessage> = z.union([
  z.object({
    kind: z.literal("call"),
    id: z.int(),
    operation: z.string().max(100),
    input: z.unknown().optional(),
  }),
  z.object({ kind: z.literal("cancel"), id: z.int() }),
]);
/** RFC 6455, section 7.4.1. */
const POLICY_VIOLATION = 1008;

/** Serves one tab. Resolves once the tab has gone and its last call has ended. */
export async function answerCalls(
  socket: WebSocket,
  { name, subscribe, ...areas }: Workspace,
  secret: string,
): Promise<void> {
  const operations = byName(areas);
  const running = new Map<number, { controller: AbortController; done: Promise<void> }>();
  const send = (message: ServerMessage): void => socket.send(JSON.stringify(message));
  const answer = async (
    { id, operation, input }: AppMessage & { kind: "call" },
    signal: AbortSignal,
  ): Promise<void> => {
    try {
      const run = operations.get(operation);
      if (run === undefined)
        throw new KataError("bad-request", { why: `there is no operation ${operation}` });
      const onUpdate = (value: unknown): void => send({ kind: "update", id, value });
      send({ kind: "result", id, value: await run(input, { signal, onUpdate }) });
    } catch (error) {
      send({ kind: "refusal", id, refusal: refusalOf(error) });
    }
  };

  socket.on("error", () => {}); // The socket then closes by itself.
  socket.on("message", (data: Buffer) => {
    const message = parse(data);
    if (message?.kind === "cancel") return running.get(message.id)?.controller.abort();
    if (message === undefined || running.has(message.id)) return socket.close(POLICY_VIOLATION);
    const controller = new AbortController();
    const done = answer(message, controller.signal).finally(() => running.delete(message.id));
    running.set(message.id, { controller, done });
  });
  send({ kind: "welcome", name, secret, operations: [...operations.keys()] });
  const unsubscribe = subscribe((event) => send({ kind: "event", event }));

  await new Promise((resolve) => socket.on("close", resolve));
  unsubscribe();
  for (const { controller } of running.values()) controller.abort();
  await Promise.all([...running.values()].map(({ done }) => done));
}

function byName(areas: Operations): Map<string, AnyOperation> {
  return new Map(
    Object.entries(areas).flatMap(([area, operations]) =>
      Object.entries(operations as Record<string, AnyOperation>).map(
        ([name, run]) => [`${area}.${name}`, run] as const,
      ),
    ),
  );
}

function parse(data: Buffer): AppMessage | undefined {
  try {
    return Message.parse(JSON.parse(data.toString()));
  } catch {
    return undefined;
  }
}

function refusalOf(error: unknown): Refusal {
  if (error instanceof KataError)
    return { code: error.code, message: error.message, hint: error.hint };
  return {
    code: "internal",
    message: `Internal error in kata; your work is not the cause. ${String(error)}`,
    hint: "Please report this text with the output of: kata doctor",
  };
}
