import type { ReactElement } from "react";
import { NotFound } from "../../controls/not-found.tsx";
import { useWorkspace } from "../../data/use-workspace.ts";
import { StoragePage } from "./storage-page.tsx";

export function Routes(): ReactElement {
  const { storage } = useWorkspace();
  return storage === undefined ? <NotFound /> : <StoragePage storage={storage} />;
}
