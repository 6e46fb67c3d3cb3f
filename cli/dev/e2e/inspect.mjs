// A debugger for tests: node inspect.mjs <url> <file name> <source line> <expression>.
// It sets a breakpoint through the source map, as an editor does, and prints the expression at each hit.
import { SourceMap } from "node:module";

const [url, name, line, expression] = process.argv.slice(2);
const socket = new WebSocket(url);
const waiting = [];
let script;

function send(method, params) {
  return new Promise((resolve) =>
    socket.send(JSON.stringify({ id: waiting.push(resolve), method, params })),
  );
}

async function setBreakpoint({ scriptId, sourceMapURL, endLine }) {
  const map = new SourceMap(JSON.parse(atob(sourceMapURL.split(",")[1])));
  const lineNumber = [...Array(endLine).keys()].find(
    (at) => map.findEntry(at, 999).originalLine === line - 1,
  );
  await send("Debugger.setBreakpoint", { location: { scriptId, lineNumber } });
}

async function onPause({ hitBreakpoints, callFrames: [{ callFrameId }] }) {
  if (script !== undefined) await setBreakpoint(script);
  script = undefined;
  const hit =
    hitBreakpoints.length > 0 &&
    (await send("Debugger.evaluateOnCallFrame", { callFrameId, expression, returnByValue: true }));
  process.stdout.write(`${hit ? JSON.stringify(hit.result.value) : "paused"}\n`);
  await send("Debugger.resume");
}

socket.onmessage = ({ data }) => {
  const { id, result, method, params } = JSON.parse(data);
  waiting[id - 1]?.(result);
  if (method === "Debugger.scriptParsed" && params.url.endsWith(`/${name}`)) script = params;
  if (method === "Debugger.paused") void onPause(params);
};
socket.onopen = async () => {
  await send("Debugger.enable");
  await send("Runtime.runIfWaitingForDebugger");
};
