import { existsSync } from "node:fs";
import { ownSystemsFolder } from "../../../../graders/designs/task/find-systems.ts";
import { COMPUTED, type SystemDescription } from "../../../workspace/api/site-contents.ts";
import { describeSystem as openAndDescribe } from "../../../workspace/adapter/designs/describe-system.ts";
import { readComputed } from "../engine/read-computed.ts";

/** The export has described our systems, so listing them downloads none. */
export async function describeSystem(workspace: string, slug: string): Promise<SystemDescription> {
  const isOwn = existsSync(`${ownSystemsFolder(workspace)}/${slug}.json`);
  const known = readComputed<Record<string, SystemDescription>>(COMPUTED.systems)?.[slug];
  return isOwn || known === undefined ? await openAndDescribe(workspace, slug) : known;
}
