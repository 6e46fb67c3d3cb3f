import { cpSync } from "node:fs";
import { PRESENTATION, SHORTENER_DICTATION } from "../../../graders/fixtures/dictated-shortener.ts";
import { Assistant } from "./assistant.ts";
import { awkwardFolder } from "./run-cli.ts";

async function present(): Promise<Assistant> {
  const assistant = await Assistant.inProcess();
  await assistant.call("start_round", { system: "url-shortener" });
  await assistant.hear(PRESENTATION);
  await assistant.say("Would a unique key help you there?");
  await assistant.draw(SHORTENER_DICTATION);
  return assistant;
}

let first: Assistant | undefined;

/** Returns an assistant in a fresh copy of a mock interview in which the candidate has presented the design. */
export async function presented(): Promise<Assistant> {
  first ??= await present();
  const cwd = awkwardFolder();
  cpSync(first.cwd, cwd, { recursive: true });
  const assistant = await Assistant.inProcess(undefined, cwd);
  assistant.heard = first.heard;
  return assistant;
}
