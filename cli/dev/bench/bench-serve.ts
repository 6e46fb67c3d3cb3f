import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { percentile } from "../../../graders/harness/system/percentile.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";

/*
 * `bash .ci/servers npm run bench:serve`: visits of short links a second, on our shortener under
 * `kata serve` and on a bare `node:http` handler. Each connection asks again as soon as it has an answer.
 */
const SLUG = "url-shortener-service";
const CONNECTIONS = 32;
const LINKS = 100;
const WARM_UP_ROUNDS = 4;
const ROUNDS = 12;
const ROUND_MS = 500;
const BARE = `
  const server = http.createServer((request, response) => {
    if (request.method === "POST") return response.end();
    response.writeHead(302, { location: "https://example.com/", "content-length": 0 }).end();
  });
  server.listen(0, "127.0.0.1", () => console.log("http://127.0.0.1:" + server.address().port));`;

const { KATA_TEST_POSTGRES: postgres, KATA_TEST_REDIS: redis } = process.env;
const { reference } = loadKata({ root: PACKAGE_ROOT }, SLUG).paths;
const serve = [BUILT.main, "serve", SLUG, "--file", reference, "--json"];
const servers: Record<string, string[]> = {
  "bare node:http": ["-e", BARE],
  embedded: serve,
  ...(postgres !== undefined &&
    redis !== undefined && {
      "PostgreSQL and Redis": [...serve, "--postgres", postgres, "--redis", redis, "--reset"],
    }),
};

const cwd = mkdtempSync(join(tmpdir(), "kata-bench-"));
const running: Running[] = [];
try {
  for (const [name, args] of Object.entries(servers)) running.push(await start(name, args));
  // In turns, because a machine's speed drifts.
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round += 1) {
    for (const { port, rounds } of running) {
      const untilMs = performance.now() + ROUND_MS;
      const visitors = Array.from({ length: CONNECTIONS }, (_, at) => visit(port, at, untilMs));
      const latenciesMs = (await Promise.all(visitors)).flat();
      if (round >= 0) rounds.push(latenciesMs);
    }
  }
} finally {
  for (const { server } of running) if (server.kill()) await once(server, "exit");
  rmSync(cwd, { recursive: true, force: true });
}
for (const { name, rounds } of running) {
  const latenciesMs = rounds.flat();
  const perSecond = Math.round((1_000 * latenciesMs.length) / (ROUNDS * ROUND_MS));
  const ratio = (latenciesMs.length / (running[0]?.rounds.flat().length ?? 1)).toFixed(2);
  const rate = `${perSecond.toLocaleString("en")} a second`.padStart(16);
  const p99 = percentile(latenciesMs, 0.99).toFixed(1);
  process.stdout.write(`${name.padEnd(22)}${rate}  ${ratio}x  p99 ${p99} ms\n`);
}

interface Running {
  readonly name: string;
  readonly server: ChildProcess;
  readonly port: number;
  /** The latencies of each round. */
  readonly rounds: number[][];
}

async function start(name: string, args: readonly string[]): Promise<Running> {
  const server = spawn(process.execPath, args, { cwd, stdio: ["ignore", "pipe", "inherit"] });
  const [line] = (await once(server.stdout, "data")) as [Buffer];
  const port = Number(/127\.0\.0\.1:(\d+)/.exec(line.toString())?.[1]);
  for (let at = 0; at < LINKS; at += 1) {
    const link = { requestId: `r${at}`, url: "https://example.com/", alias: `link${at}` };
    const request = { method: "POST", body: JSON.stringify(link) };
    await (await fetch(`http://127.0.0.1:${port}/api/create`, request)).text();
  }
  return { name, server, port, rounds: [] };
}

/** On a plain socket, because an HTTP client costs more than the servers that it would measure. */
function visit(port: number, firstLink: number, untilMs: number): Promise<number[]> {
  const socket = connect({ host: "127.0.0.1", port, noDelay: true });
  const latenciesMs: number[] = [];
  let [link, startMs] = [firstLink, 0];
  const ask = (): void => {
    startMs = performance.now();
    socket.write(`GET /s/link${link++ % LINKS} HTTP/1.1\r\nhost: 127.0.0.1:${port}\r\n\r\n`);
  };
  return new Promise((resolve, reject) => {
    socket.once("connect", ask).once("error", reject);
    socket.on("data", (answer: Buffer) => {
      const nowMs = performance.now();
      if (!answer.includes("HTTP/1.1 302")) return void socket.destroy(new Error(String(answer)));
      latenciesMs.push(nowMs - startMs);
      if (nowMs < untilMs) return ask();
      socket.destroy();
      resolve(latenciesMs);
    });
  });
}
