/** Sends Python's output to the console, which the harness has replaced, a line at a time. */
export function linePrinter(): (text: string) => void {
  const MAX_LINE_LENGTH = 8_192;
  let pending = "";
  return (text) => {
    pending += text;
    const end = pending.length > MAX_LINE_LENGTH ? pending.length : pending.lastIndexOf("\n");
    if (end < 0) return;
    // oxlint-disable-next-line no-console -- this is the attempt's output
    console.log("%s", pending.slice(0, end));
    pending = pending.slice(end + 1);
  };
}
