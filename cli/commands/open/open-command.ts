import { once } from "node:events";
import { EXIT, type ExitCode } from "../../../graders/index.ts";
import type { CliContext } from "../../context.ts";
import { openBrowser } from "../../flows/open-browser.ts";
import { untilInterrupted } from "../../ui/terminal/interrupt.ts";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { localWorkspace } from "../../workspace/local/local-workspace.ts";
import type { ArgsOf } from "../args-of.ts";
import { serveApp } from "./app-server.ts";
import { findPage } from "./find-page.ts";
import { Keys } from "./keys.ts";
import type { OPEN } from "./usage.ts";

/** Serves the app until Ctrl-C. @throws KataError `unknown-page`, `port-unusable` */
export async function run(
  ctx: CliContext,
  { name, port, browser = true, json }: ArgsOf<typeof OPEN>,
): Promise<ExitCode> {
  const page = name === undefined ? ADDRESS.today : await findPage(ctx, name);
  return await untilInterrupted(async (signal) => {
    const interrupted = once(signal, "abort");
    const workspace = localWorkspace(ctx, signal);
    const keys = new Keys();
    const server = await serveApp(workspace, keys, port);
    const linkWith = (key: string): string => `http://127.0.0.1:${server.port}/?key=${key}#${page}`;
    const url = linkWith(keys.secret);
    ctx.stdout.write(
      json === true
        ? `${JSON.stringify({ schemaVersion: 1, url, port: server.port, workspace: workspace.name })}\n`
        : `The app is running at this link. Keep it to yourself: it gives access to your work.\n\n  ${url}\n\nYour work is saved in ${workspace.name}\nPress Ctrl-C to stop.\n`,
    );
    if (browser) openBrowser(ctx, linkWith(keys.issueTicket()));
    // Loads the plan while the browser starts. The page reports any error.
    workspace.plan.today().catch(() => {});
    await interrupted;
    await server.close();
    return EXIT.ok;
  });
}
