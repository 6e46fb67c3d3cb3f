// oxlint-disable-next-line no-control-regex -- all but tab and newline can control a terminal
const CONTROLS = /[\u0000-\u0008\u000B-\u001F\u007F-\u009F]/g;

/** Removes terminal control characters from untrusted text, such as an argument or a file. */
export function withoutControls(text: string): string {
  return text.replace(CONTROLS, "");
}
