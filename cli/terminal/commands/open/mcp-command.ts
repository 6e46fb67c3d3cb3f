import { once } from "node:events";
import { existsSync } from "node:fs";
import { isAbsolute, resolve, sep } from "node:path";
import { serveStdio, StdioServerTransport } from "@modelcontextprotocol/server/stdio";
import { canonicalPath } from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode, KataError } from "../../../../graders/model/index.ts";
import { resolvePacks } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { createServer } from "../../../mcp/create-server.ts";
import { typedPath } from "../../../workspace/typed-path.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import { localWorkspace } from "../../../workspace/adapter/local-workspace.ts";
import type { ArgsOf } from "../args-of.ts";
import { clientSetup } from "./client-setup.ts";
import type { MCP } from "./usage.ts";

const MAX_MESSAGE_BYTES = 10 * 2 ** 20;

/** Serves a workspace on stdin and stdout, until the client closes stdin. @throws KataError `bad-option` */
export async function run(
  given: CliContext,
  { folder = "." }: ArgsOf<typeof MCP>,
): Promise<ExitCode> {
  const ctx = inFolder(given, folder);
  if (process.stdin.isTTY) {
    ctx.stdout.write(`${clientSetup(ctx)}\n`);
    return EXIT.ok;
  }
  return await untilInterrupted(async (interrupted) => {
    const closing = new AbortController();
    // Redirects ordinary output to stderr, because stdout carries the protocol.
    const workspace = localWorkspace({ ...ctx, stdout: ctx.stderr }, closing.signal);
    const running = new Set<Promise<unknown>>();
    const transport = new StdioServerTransport(process.stdin, process.stdout, {
      maxBufferSize: MAX_MESSAGE_BYTES,
    });
    const server = serveStdio(
      () => createServer({ workspace, now: () => ctx.now().getTime() }, running),
      { transport, onerror: ({ message }) => ctx.stderr.write(`${message}\n`) },
    );
    // The transport closes when stdin ends, when stdout breaks, and on a message that is too large.
    const closed = new Promise<void>((done) => {
      const { onclose } = transport;
      transport.onclose = () => {
        onclose?.();
        done();
      };
    });
    await Promise.race([closed, once(interrupted, "abort")]);
    closing.abort();
    await Promise.all(running);
    await server.close();
    return EXIT.ok;
  });
}

function inFolder(ctx: CliContext, folder: string): CliContext {
  const cwd = canonicalPath(resolve(ctx.cwd, isAbsolute(folder) ? folder : typedPath(folder)));
  if (!existsSync(cwd + sep))
    throw new KataError("bad-option", {
      option: "kata mcp",
      value: `"${folder}"`,
      why: "there is no such folder",
      command: "mcp",
    });
  const given = ctx.packs.filter((pack) => pack.given).flatMap(({ dir }) => dir ?? []);
  return { ...ctx, cwd, packs: resolvePacks({ ...ctx, cwd }, given) };
}
