import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../free-port.ts";
import type { ScriptedPage } from "./site-tab.ts";

const START_TRIES = 100;
const RETRY_MS = 100;
/** Below the 300 s after which `fetch` gives up on an answer. */
const SCRIPT_TIMEOUT_MS = 290_000;

/**
 * Opens a page in WebKitGTK while `work` runs. Playwright drives only its own build of WebKit, so
 * this speaks WebDriver. It needs a display.
 * @param driver the path of `WebKitWebDriver`
 */
export async function withWebKit(
  driver: string,
  url: string,
  work: (page: ScriptedPage) => Promise<void>,
): Promise<void> {
  const port = await freePort();
  const child = spawn(driver, [`--port=${port}`, "--host=127.0.0.1"], { stdio: "ignore" });
  await once(child, "spawn");
  const send = async (method: string, path: string, body?: object): Promise<unknown> => {
    const request = { method, ...(body && { body: JSON.stringify(body) }) };
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, request);
    const { value } = (await response.json()) as { value: unknown };
    if (!response.ok) throw new Error(`WebKit refused ${path}: ${JSON.stringify(value)}`);
    return value;
  };
  try {
    for (let tries = 0; tries < START_TRIES; tries += 1) {
      if (await send("GET", "status").catch(() => false)) break;
      await sleep(RETRY_MS);
    }
    const capabilities = { alwaysMatch: { timeouts: { script: SCRIPT_TIMEOUT_MS } } };
    const { sessionId } = (await send("POST", "session", { capabilities })) as {
      sessionId: string;
    };
    const session = `session/${sessionId}`;
    try {
      await send("POST", `${session}/url`, { url });
      await work({
        evaluate: (expression) =>
          send("POST", `${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
      });
    } finally {
      await send("DELETE", session);
    }
  } finally {
    child.kill();
  }
}
