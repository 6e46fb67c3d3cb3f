import type { ReactElement } from "react";
import { NotFound } from "../../controls/not-found.tsx";
import { useWorkspace } from "../../data/use-workspace.ts";
import { ModelPage } from "./model-page.tsx";

export function Routes(): ReactElement {
  const { model } = useWorkspace();
  return model === undefined ? <NotFound /> : <ModelPage api={model} />;
}
