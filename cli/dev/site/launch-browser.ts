import { type Browser, chromium, firefox } from "playwright-core";
import { findChromium } from "../find-chromium.ts";

/** The installed Chromium, or the Firefox whose program `KATA_FIREFOX` names. */
export function launchBrowser(): Promise<Browser> {
  return (
    launchFirefox() ??
    chromium.launch({ executablePath: findChromium() ?? "chromium", args: ["--disable-gpu"] })
  );
}

export function launchFirefox(): Promise<Browser> | undefined {
  const executablePath = process.env["KATA_FIREFOX"];
  return executablePath ? firefox.launch({ channel: "moz-firefox", executablePath }) : undefined;
}
