import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { Client, type ClientOptions, InMemoryTransport } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { expect, onTestFinished } from "vitest";
import { createServer } from "../../mcp/create-server.ts";
import { awkwardFolder, MAIN } from "./run-cli.ts";
import { testWorkspace } from "./test-workspace.ts";

/** The official MCP client, in the role of the user's assistant. The test fails on any protocol error. */
export class Assistant {
  readonly client: Client;
  readonly cwd: string;
  /** The text of every result so far. */
  heard = "";
  /** The content blocks of the last result. */
  blocks: string[] = [];
  #pid: number | null = null;

  private constructor(cwd: string, options: ClientOptions = {}) {
    this.cwd = cwd;
    this.client = new Client({ name: "test", version: "1" }, options);
    const errors: Error[] = [];
    this.client.onerror = (error) => errors.push(error);
    onTestFinished(async () => {
      await this.client.close();
      expect(errors).toEqual([]);
    });
  }

  /** Starts the built CLI from another folder, as a desktop app does. */
  static async spawn(
    cwd = awkwardFolder(),
    env = {},
    options: ClientOptions = {},
  ): Promise<Assistant> {
    const assistant = new Assistant(cwd, options);
    const transport = new StdioClientTransport({
      command: process.execPath,
      args: [MAIN, "mcp", cwd],
      cwd: awkwardFolder(),
      env,
    });
    await assistant.client.connect(transport);
    assistant.#pid = transport.pid;
    return assistant;
  }

  /** Connects to a server in this process, which uses the test's clock. */
  static async inProcess(now = (): number => 0, cwd?: string): Promise<Assistant> {
    const workspace = testWorkspace(cwd);
    const assistant = new Assistant(workspace.name);
    const [clientSide, serverSide] = InMemoryTransport.createLinkedPair();
    await createServer({ workspace, now }, new Set()).connect(serverSide);
    await assistant.client.connect(clientSide);
    return assistant;
  }

  /** Calls a tool and returns its text. Rejects with that text if the tool reports an error. */
  async call(name: string, input: object = {}): Promise<string> {
    const { content, isError, structuredContent } = await this.client.callTool({
      name,
      arguments: { ...input },
    });
    this.blocks = content.map((block) => (block.type === "text" ? block.text : ""));
    expect(structuredContent).toBeUndefined();
    const text = this.blocks.join("");
    this.heard += `${text}\n`;
    if (isError === true) throw new Error(text);
    return text;
  }

  hear(text: string): Promise<string> {
    return this.call("record_turn", { speaker: "candidate", text });
  }

  say(text: string): Promise<string> {
    return this.call("record_turn", { speaker: "interviewer", text });
  }

  /** Draws on the board as it is now. */
  async draw(dictation: object): Promise<string> {
    const revision = /^Revision: (\w+)/.exec(await this.call("read_design"))?.[1];
    return await this.call("draw", { revision, ...dictation });
  }

  /** Ends the mock interview with the board as it is. */
  async finish(): Promise<string> {
    const revision = /revision, now (\w+)/.exec(await this.call("finish_round"))?.[1];
    return await this.call("finish_round", { revision });
  }

  async kill(): Promise<void> {
    if (this.#pid === null) throw new Error("this server has no process");
    const closed = new Promise<void>((resolve) => (this.client.onclose = resolve));
    process.kill(this.#pid, "SIGKILL");
    await closed;
  }

  /** The path of a file of the workspace's only mock interview. */
  roundFile(name: string): string {
    return join(this.cwd, "mocks", readdirSync(join(this.cwd, "mocks")).join(), name);
  }

  /** The text of every file in the workspace, by path. */
  files(): Record<string, string> {
    const paths = readdirSync(this.cwd, { recursive: true, encoding: "utf8" }).map((it) =>
      join(this.cwd, it),
    );
    return Object.fromEntries(
      paths.filter((it) => statSync(it).isFile()).map((it) => [it, readFileSync(it, "utf8")]),
    );
  }
}
