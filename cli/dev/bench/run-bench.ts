/* `npm run bench -- <name> [argument…]`: runs one benchmark. Without a name, it lists them. */

const BENCHMARKS: Readonly<Record<string, readonly [usage: string, measures: string]>> = {
  grades: [
    "[--python] [--every n] [--beside <built checkout>] [slug…]",
    "the wait for a grade, against vitest run",
  ],
  commands: [
    '[--all] [--runs n] [--beside <built checkout>] ["year: status"…]',
    "the CPU time of commands, in an empty folder and after a year of use",
  ],
  watch: ["[saves]", "from a save to the results in kata watch, against vitest --watch"],
  sim: ["[--kill-rate] [slug…]", "the simulator's events a second, and the cost of a failure"],
  board: ["[built checkout]", "the start of the app, and an edit of the whiteboard"],
  crossings: ["[sheet.md…]", "how often the whiteboard's arrows cross"],
  designs: ["", "the time to grade a worksheet, and how it grows with the design"],
  incidents: ["", "what an incident costs, and how true its figures are"],
  "incidents-real": ["", "incidents against real HTTP and PostgreSQL"],
  site: ["[every]", "the static site's weight, and its grades against the terminal's"],
  "site-verdicts": ["[slug…]", "whether the site gives each kata the terminal's results"],
};

// Each benchmark reads its own arguments, which follow the name.
const [name] = process.argv.splice(2, 1);

if (name !== undefined && Object.hasOwn(BENCHMARKS, name)) {
  await import(`./bench-${name}.js`);
} else if (name === undefined || name === "--help") {
  process.stdout.write(usageText());
} else {
  process.stderr.write(`No benchmark is called ${name}.\n\n${usageText()}`);
  process.exitCode = 2;
}

function usageText(): string {
  const lines = ["Usage: npm run bench -- <name> [argument…]", ""];
  for (const [benchmark, [usage, measures]] of Object.entries(BENCHMARKS)) {
    lines.push(`  ${benchmark} ${usage}`.trimEnd(), `      ${measures}`);
  }
  return `${lines.join("\n")}\n`;
}
