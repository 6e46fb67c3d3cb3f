// A process that runs one command line after another for runCli, with the engine loaded only once.
const importBuilt = (file) => import(new URL(`../../../dist/${file}`, import.meta.url).href);
const loaded = importBuilt("graders/katas/grading/run/optimize-less.js").then(
  ({ optimizeLess }) => {
    optimizeLess();
    return importBuilt("cli/run-command-line.js");
  },
);

async function run({ cwd, args, env }) {
  const { createContext, runCommandLine } = await loaded;
  process.chdir(cwd);
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, env);
  const printed = { stdout: "", stderr: "" };
  // The streams themselves, so that what bypasses the context is seen too.
  for (const name of Object.keys(printed)) {
    process[name].write = (text) => {
      printed[name] += text;
      return true;
    };
  }
  const code = await runCommandLine(createContext(process), args);
  process.send({ code, ...printed });
}

process.on("message", (request) => void run(request));
// oxlint-disable-next-line no-restricted-properties -- vitest leaves timers behind
process.on("disconnect", () => process.exit());
